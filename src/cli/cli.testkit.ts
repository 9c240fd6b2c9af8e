/** Runs the command line in this process, as the installed package does. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { dispatch } from './main.ts';

export interface Outcome {
  readonly code: number;
  readonly out: string;
  readonly errors: string;
  readonly progress: readonly string[];
}

/** `root`: the package folder. Threads need a bundle, so pass `--threads 1` to commands that have them. */
export async function flotilla(args: readonly string[], root = '/no/such/package'): Promise<Outcome> {
  const [out, errors, progress]: [string[], string[], string[]] = [[], [], []];
  const terminal = {
    say: (text: string) => out.push(text),
    complain: (text: string) => errors.push(text),
    progress: (text: string) => progress.push(text),
    programName: (name: string) => `flotilla ${name}`,
  };
  const code = await dispatch(args, terminal, { entry: import.meta.url, root });
  return { code, out: out.join('\n'), errors: errors.join('\n'), progress };
}

/** Creates a folder with the given files, and removes it after the test. */
export function folderWith(files: Readonly<Record<string, string | Uint8Array>> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-cli-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}
