/** The transcripts that the team shares: data, read where they lie. Where they are not, tests are skipped; in CI they must be there. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { env } from 'node:process';
import { stepsOf } from './steps.ts';

const FOLDER = '../shared/etcd/transcripts';

export const isShared = existsSync(FOLDER);
if (!isShared && env.CI !== undefined) throw new Error(`the transcripts of etcd are missing: ${FOLDER}`);
if (!isShared) console.warn(`skipped: the transcripts of etcd are not on this machine (${FOLDER})`);

/** Name and text of each. */
export function textsOf(kind: 'stories' | 'random' | 'etcdctl'): readonly (readonly [string, string])[] {
  if (!isShared) return [];
  const names = readdirSync(join(FOLDER, kind)).filter((name) => name.endsWith('.txt'));
  return names.sort().map((name) => [name, readFileSync(join(FOLDER, kind, name), 'utf8')]);
}

/** The text with one byte changed in what one of its steps answers: another step for each `seed`. `step`: its place. */
export function withChangedByte(text: string, seed: number): { readonly changed: string; readonly step: number } {
  const steps = stepsOf(text);
  const answered = steps.flatMap(({ expected }, at) => (expected.some((line) => !line.startsWith('2> panic')) ? [at] : []));
  const step = answered[(seed * 7) % answered.length] ?? 0;
  const lines = text.split('\n');
  const at = lines.indexOf('----', (steps[step]?.line ?? 0) - 1) + 1;
  const line = lines[at] ?? '';
  return { changed: lines.with(at, String.fromCharCode(line.charCodeAt(0) ^ 1) + line.slice(1)).join('\n'), step };
}
