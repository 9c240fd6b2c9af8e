/** States for the tests of given logs. */
import type { Random } from '#raft';
import type { GivenLogs } from '#sim';
import { logsOfTerms, type ReadLogs, readRows } from './rows.ts';

/** Reads the rows of a `logs:` block, without its heading. Never throws. */
export function parseLogs(text: string): ReadLogs {
  const lines = text.split(/\r\n|\r|\n/).map((line, at) => ({ text: line, line: at + 1, at: 1 }));
  return readRows(lines.filter((line) => line.text.trim() !== ''));
}

/** Rows without their node numbers, separated by `/`. */
export function rows(text: string): GivenLogs {
  const read = parseLogs(
    text
      .split('/')
      .map((row, at) => `${at + 1}: ${row}`)
      .join('\n'),
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.logs;
}

export const FIGURE_7 = [
  '1 1 1 4 4 5 5 6 6 6; term 8; down',
  '(a) 1 1 1 4 4 5 5 6 6',
  '(b) 1 1 1 4',
  '(c) 1 1 1 4 4 5 5 6 6 6 6',
  '(d) 1 1 1 4 4 5 5 6 6 6 7 7',
  '(e) 1 1 1 4 4 4 4',
  '(f) 1 1 1 2 2 2 3 3 3 3 3',
].join('/');

/** Logs that obey Log Matching and branch often. They need not be possible. */
export function branchingLogs(random: Random, nodes: number, terms: number, longest: number): GivenLogs {
  const paths: (readonly number[])[] = [[]];
  for (let term = 1; term <= terms; term++) {
    let path = paths[random.below(paths.length)] ?? [];
    for (let count = random.below(3); count > 0 && path.length < longest; count--) {
      path = [...path, term];
      paths.push(path);
    }
  }
  return logsOfTerms(Array.from({ length: nodes }, () => paths[Math.max(random.below(paths.length), random.below(paths.length))] ?? []));
}
