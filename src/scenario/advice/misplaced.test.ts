import { expect, test } from 'vitest';
import { readLooseFile } from './read-with-advice.ts';

test.each([
  ['voters: 3', 'misplaced-option'],
  ['colour: red', 'unknown-key'],
])('the unindented line “%s” is a %s', (line, code) => {
  expect(readLooseFile(`scenario: x\ncluster:\n${line}\nsteps:\n  wait 1s\n`).problems.map((problem) => problem.code)).toEqual([code]);
});

test.each(['2: 1 1', '2 (b): 1 1; term 2'])('the unindented row “%s” belongs below the logs', (row) => {
  const { problems } = readLooseFile(`scenario: x\nlogs:\n  1: 1 1\n${row}\nsteps:\n  wait 1s\n`);
  expect(problems).toMatchObject([{ line: 4, code: 'misplaced-log' }]);
});
