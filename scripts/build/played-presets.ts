/** Vite plugin: fills the table of played presets. They are played in a process of their own, while the rest is bundled. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { promisify } from 'node:util';
import { normalizePath, type Plugin } from 'vite';
import type { PlayedTables } from './play-presets.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const TABLE = normalizePath(resolve(ROOT, 'src/scenario/presets/played-table.ts'));
/** A preset as src/session/keep/fetch-preset.ts imports it. */
const ONE_PRESET = /\.raft\?raw&played$/;

export function playedPresets(): Plugin {
  let tables: Promise<PlayedTables> | undefined;
  return {
    name: 'played-presets',
    enforce: 'pre',
    buildStart() {
      const script = ['scripts/run.mjs', 'scripts/build/print-presets.ts'];
      tables = promisify(execFile)(process.execPath, script, { cwd: ROOT, maxBuffer: 2 ** 24 }).then(({ stdout }) => JSON.parse(stdout));
    },
    load: {
      filter: { id: [TABLE, ONE_PRESET] },
      async handler(id) {
        const { played = {}, built = {} } = (await tables) ?? {};
        if (id === TABLE) return `export const PLAYED = ${JSON.stringify(played)};`;
        const path = id.slice(0, id.lastIndexOf('?'));
        const [text, json] = [readFileSync(path, 'utf8'), built[basename(path, '.raft')]];
        return `export default ${JSON.stringify(text)};\nexport const built = ${JSON.stringify(json)};`;
      },
    },
  };
}
