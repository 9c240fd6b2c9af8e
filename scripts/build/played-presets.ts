/** Vite plugin: fills the table of played presets. They are played in a process of their own, while the rest is bundled. */
import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { normalizePath, type Plugin } from 'vite';

const ROOT = resolve(import.meta.dirname, '../..');
const TABLE = normalizePath(resolve(ROOT, 'src/scenario/presets/played-table.ts'));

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
      filter: { id: TABLE },
      handler: async () => `export const PLAYED = ${(await printed)?.stdout};`,
    },
  };
}
