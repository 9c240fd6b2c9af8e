import { expect, test } from 'vitest';
import { readLooseFile } from './read-with-advice.ts';

test.each([
  ['voters: 3', 'misplaced-option'],
  ['colour: red', 'unknown-key'],
])('the unindented line “%s” is a %s', (line, code) => {
  expect(readLooseFile(`scenario: x\ncluster:\n${line}\nsteps:\n  wait 1s\n`).problems.map((problem) => problem.code)).toEqual([code]);
});
