import { expect, test } from 'vitest';
import { parsePastedLogs } from './paste.ts';
import { printLogs } from './rows.ts';

function pasted(text: string): string {
  const read = parsePastedLogs(text);
  return read.ok ? printLogs(read.logs).join(' / ') : read.problems.map(({ line, code }) => `${line} ${code}`).join();
}

test.each([
  '1 1 2\n1 3\n-',
  'logs:\n  1: 1 1 2  # comment\n  2: 1 3\n  3: -\n',
  'S1: 1 1 2\r\nS2: 1 3\r\nS3:\r\n',
  'S1 1 1 2\vS2 1 3\vS3 -',
  'Node 1  1 1 2\nNode 2  1 3\nNode 3',
  'Server 2: [1, 3]\nServer 1: [1, 1, 2]\nServer 3: []',
  '1: [1, 1, 2]\n2: [1, 3]\n3: []',
  '[1,1,2]\n[1,3]\n[]',
  'log index 1 2 3\nS1 1 1 2\nS2 1 3\nS3',
  '   1 2 3\nS1 1 1 2\nS2 1 3\nS3',
  '\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\t\nS3\t\t\t\n',
  '1\t1\t1\t2\n2\t1\t3\t\n3\t\t\t',
  'Node,1,2,3\n1,1,1,2\n2,1,3,\n3,,,',
  'S1;1;1;2\nS2;1;3;\nS3;;;',
  '1\t1\t2\n1\t3\t\n-\t\t',
  '| Index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 3 | |\n| S3 | | | |',
  '节点1：１ １ ２\n节点2：1\u00a03\u200b\n节点3：-',
])('%j has the same three rows', (text) => {
  expect(pasted(text)).toBe('1: 1 1 2 / 2: 1 3 / 3: -');
});

test.each([
  ['leader 1 1 4; down\n(a) 1 1\n(b): 1', '1 (leader): 1 1 4; down / 2 (a): 1 1 / 3 (b): 1'],
  ['A\t2\t2\nB\t2', '1 (A): 2 2 / 2 (B): 2'],
  ['1 2 3\n1 2\n1', '1: 1 2 3 / 2: 1 2 / 3: 1'],
  ['1 1\n2 2\n3', '1: 1 1 / 2: 2 2 / 3: 3'],
  ['S1\t1 x←3\t2 add\nS2\t1', '1: 1(x←3) 2(add) / 2: 1'],
  ['1(x=1) 1:y=2\n1', '1: 1(x=1) 1(y=2) / 2: 1'],
  [
    '\t1\t2\tcurrentTerm\tvotedFor\tcommit\tdown\nS1\t1\t1\t3\tS1\t1\t\nS2\t1\t\t2\t\t\tyes',
    '1: 1 1; term 3; vote 1; commit 1 / 2: 1; term 2; down',
  ],
  ['S1\t1\t\t2\nS2\t1', '1 log-hole'],
  ['S1 1 1\nS2 1 two', '2 bad-entry'],
  ['S1 1\nS3 1', '1 missing-row'],
  ['', '1 missing-row'],
  ['1\n'.repeat(30), '10 too-many-rows'],
])('%j gives %s', (text, result) => {
  expect(pasted(text)).toBe(result);
});

test.each([
  '10 11 12\n(a) 2\n(b) 2 2\n(c) 2 4 4',
  '10 11 12\nS1: 2\nS2: 2 2\nS3: 2 4 4',
  '10 11 12\n2\n2 2\n2 4 4',
  'Node,10,11,12\n1,2,,\n2,2,2,\n3,2,4,4',
  '\t10\t11\t12\nS1\t2\nS2\t2\t2\nS3\t2\t4\t4',
  'S1 2\nS2 2 2\nS3 2 4 4\nindex: 10 11 12',
])('%j has its entries at the indexes 10 to 12', (text) => {
  const { logs, filled } = parsePastedLogs(text);
  const earlier = Array(9).fill(1);
  expect(logs.map(({ entries }) => entries.map(({ term }) => term))).toEqual([[2], [2, 2], [2, 4, 4]].map((log) => [...earlier, ...log]));
  expect(filled).toBe(9);
});

test.each([
  ['0 1 2\n(a) 1\n(b) 1 1', 'out-of-range'],
  ['0 1 2\n1\n1 1', 'out-of-range'],
  ['63 64 65\n(a) 1\n(b) 1 1', 'out-of-range'],
  ['1000 1001\nS1 1\nS2 1 1', 'out-of-range'],
  ['index 10 12 13\nS1 1\nS2 1 1', 'not-consecutive'],
  ['index 1 … 7\nS1 1\nS2 1 1', 'not-consecutive'],
])('the index row of %j is %s', (text, indexes) => {
  expect(parsePastedLogs(text)).toEqual({ ok: false, line: 1, indexes });
});

test('a first log whose terms count upwards stays a log', () => {
  expect(pasted('2 3 4\n2 3\n1')).toBe('1: 2 3 4 / 2: 2 3 / 3: 1');
});
