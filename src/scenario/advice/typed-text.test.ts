import { expect, test } from 'vitest';
import { readLooseFile } from './read-with-advice.ts';

test.each([
  ['put city = New York', ['put city = "New York" at leader']],
  ['Put City = New York at 1 # NEW YORK', ['put City = "New York" at 1']],
  ['put City = New York after 2s', ['after 2s: put City = "New York" at leader']],
  ['write a=Foo Bar Baz to leader', ['put a = "Foo Bar Baz" at leader']],
  ['put a = Hello, World!', ['put a = "Hello, World!" at leader']],
  ['put a = A->B $1 at 1', ['put a = "A->B $1" at 1']],
  ['put a = 你好，世界 朋友', ['put a = "你好，世界 朋友" at leader']],
  ['set Name NAME', ['put Name = NAME at leader']],
  ['set Key to KEY at 1', ['put Key = KEY at 1']],
  ['set a X and set b x', ['put a = X at leader', 'put b = x at leader']],
  ['put City = Paris at ledaer', ['put City = Paris at leader']],
])('the suggestion for “%s” keeps its keys and values', (typed, lines) => {
  expect(readLooseFile(`scenario: s\nsteps:\n  ${typed}\n`).problems[0].advice).toMatchObject({ lines, isExample: false });
});
