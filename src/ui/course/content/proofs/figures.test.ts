import { expect, test } from 'vitest';
import { PROOF_IDS } from '../pictures/pictures.ts';
import { PROOF_FIGURES, UNKNOWN } from './figures.ts';
import { proofText } from './words.ts';

test.each(PROOF_IDS)('%s has a schematic for each line and an answer for each question, in both languages', (id) => {
  const { schematics, questions } = PROOF_FIGURES[id];
  for (const language of ['en', 'zh']) {
    expect(proofText(id, language).lines).toHaveLength(schematics.length);
    expect(proofText(id, language).questions).toHaveLength(questions.length);
  }
});

test('cells that are marked as identical are drawn alike', () => {
  const marked = Object.values(PROOF_FIGURES).flatMap(({ schematics }) => schematics.filter(({ sharedCells }) => sharedCells));
  for (const { logs, sharedCells } of marked) {
    const prefixes = Object.values(logs).map((cells) => cells.slice(0, sharedCells).join());
    expect(new Set(prefixes).size).toBe(1);
  }
});

test('L stays the same node, and its log shows E only once the argument has derived that', () => {
  const { schematics } = PROOF_FIGURES['proof-leader-completeness'];
  const { lines } = proofText('proof-leader-completeness', 'en');
  expect(new Set(schematics.map(({ nodes }) => nodes.indexOf('L')))).toEqual(new Set([4]));
  expect(new Set(schematics.slice(0, 4).flatMap(({ logs }) => logs.L))).toEqual(new Set([UNKNOWN]));
  expect(schematics.map(({ logs }) => logs.L.includes('E'))).toEqual(lines.map(({ text }) => text.includes('L has E')));
});

test.each([
  ['majority', 'more than half'],
  ['saved-vote', 'remembers that vote'],
  ['consistency-check', 'P’s index and term'],
  ['one-vote', 'Election Safety'],
  ['election-restriction', 'election restriction'],
  ['conflicts-only', 'only when they conflict'],
  ['own-term-commit', 'stored E in term T'],
  ['follower-commit', 'raises its commit index'],
])('without the rule %s, the answer is the first line that says “%s”', (rule, words) => {
  const questions = PROOF_IDS.flatMap((id) => PROOF_FIGURES[id].questions.map((question) => ({ id, ...question })));
  const { id, failingLine } = questions.find((question) => question.rule === rule);
  expect(proofText(id, 'en').lines.findIndex(({ text }) => text.includes(words)) + 1).toBe(failingLine);
});
