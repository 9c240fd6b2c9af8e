/** Vite plugin: fills the table of played presets. They are played in a process of their own, while the rest is bundled. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { promisify } from 'node:util';
import { normalizePath, type Plugin } from 'vite';

const ROOT = resolve(import.meta.dirname, '../..');
const TABLE = normalizePath(resolve(ROOT, 'src/scenario/presets/played-table.ts'));
/** A preset as src/session/keep/fetch-preset.ts imports it. */
const ONE_PRESET = /\.raft\?raw&played$/;

export function playedPresets(): Plugin {
  let printed: Promise<{ readonly stdout: string }> | undefined;
  return {
    name: 'played-presets',
    enforce: 'pre',
    buildStart() {
      printed = promisify(execFile)(process.execPath, ['scripts/run.mjs', 'scripts/build/print-presets.ts'], {
        cwd: ROOT,
        maxBuffer: 2 ** 24,
      });
    },
    load: {
      filter: { id: [TABLE, ONE_PRESET] },
      async handler(id) {
        const table = (await printed)?.stdout ?? '{}';
        if (id === TABLE) return `export const PLAYED = ${table};`;
        const path = id.slice(0, id.lastIndexOf('?'));
        const [text, played] = [readFileSync(path, 'utf8'), JSON.parse(table)[basename(path, '.raft')]];
        return `export default ${JSON.stringify(text)};\nexport const played = ${JSON.stringify(played)};`;
      },
    },
  };
}
