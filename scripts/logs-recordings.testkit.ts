/** The recorded incidents, for tests. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { recordingFolder } from '#recordings';
import { logsCommand } from '../src/cli/logs.ts';
import { type Truth, truthIn } from '../src/cli/logs-truth.ts';
import { LogReader, type ReadLogs } from '../src/features/server-logs/core/index.ts';
import type { LogFile } from './logs-forms.testkit.ts';

export const FOLDER = recordingFolder('incidents');
export const RECORDED = readdirSync(FOLDER).map((name) => join(FOLDER, name));

export interface Incident {
  readonly name: string;
  readonly files: readonly LogFile[];
  readonly truth: Truth;
}

export function readIncident(folder: string): Incident {
  const truth = truthIn(readFileSync(join(folder, 'truth.md'), 'utf8'));
  if (truth === undefined) throw new Error(`${folder}/truth.md has no JSON block.`);
  const logs = readdirSync(folder).filter((file) => file.endsWith('.log'));
  const files = logs.map((file) => ({ name: file.replace('.log', ''), text: readFileSync(join(folder, file), 'utf8') }));
  return { name: basename(folder), files, truth };
}

/** Reads files by their paths, in pieces that end anywhere. */
export function readTexts(files: readonly (readonly [path: string, text: string])[], pattern?: string): ReadLogs {
  const reader = new LogReader(Date.parse('2026-12-31') * 1_000, pattern === undefined ? undefined : new RegExp(pattern));
  for (const [path, text] of files) {
    reader.open(path);
    for (let from = 0; from < text.length; from += 10_007) reader.feed(text.slice(from, from + 10_007));
  }
  return reader.end();
}

export const readFiles = (files: readonly LogFile[], pattern?: string): ReadLogs =>
  readTexts(
    files.map(({ name, text }) => [`${name}.log`, text]),
    pattern,
  );

/** Runs `flotilla logs`. */
export async function logs(...args: readonly string[]) {
  const [said, complaints]: [string[], string[]] = [[], []];
  const code = await logsCommand(args, { say: (text) => said.push(text), complain: (text) => complaints.push(text) });
  return { out: said.join('\n'), complaints: complaints.join('\n'), code };
}
