/** Quotation marks in the head of a file, and in titles and notes. */
import { expect, test } from 'vitest';
import { readScenarioFile } from './read.ts';

const read = (text) => readScenarioFile(text).file;

test('a number or a word in the head may be in quotes', () => {
  const file = read('scenario: s\nseed: "7"\nruns: "5"\ncluster:\n  voters: "4"\n  latency: "20ms"\nsteps:\n  measure t = term\n');
  expect(file).toMatchObject({ seed: 7, experiment: { runs: 5 }, cluster: { voters: 4, latency: 20_000 } });
});

test.each([
  ['"Leader" is a role', '"Leader" is a role'],
  ['"Yes" or "no"', '"Yes" or "no"'],
  ['"Leader" is node #1 # a comment', '"Leader" is node #1'],
  ['"All # of it" #1 a comment', 'All # of it'],
])('the text %s is read as %s', (written, text) => {
  const file = read(`scenario: s\nsummary: ${written}\nsteps:\n  scene "A": ${written}\nzh:\n  "A": ${written}\n`);
  expect([file.summary, file.steps[0].action.note, file.zh.get('A')[0]]).toEqual([text, text, text]);
});
