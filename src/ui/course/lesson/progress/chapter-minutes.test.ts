import { expect, test } from 'vitest';
import { CORE_CHAPTERS, COURSE_CHAPTERS } from '../../content/chapters/chapters.ts';
import { PROOF_IDS } from '../../content/pictures/pictures.ts';
import { minutesOf } from './chapter-minutes.ts';

test.each([
  ['a round of five decisions', { kind: 'decide', id: 'elections-1' }, 4],
  ['a challenge of seven commands', { kind: 'challenges', id: '25-figure-8-by-hand' }, 3],
  ['a run with five scenes and two questions', { kind: 'lessons', id: 'unit-majority' }, 2],
] as const)('%s is estimated from its inputs', (_name, part, minutes) => {
  expect(minutesOf({ id: 'consensus', parts: [part], misconceptions: [] })).toBe(minutes);
});

test('the core is chapters 1 to 6, and holds the five steps of the proof', () => {
  expect(CORE_CHAPTERS).toEqual(COURSE_CHAPTERS.slice(0, 6));
  expect(CORE_CHAPTERS.flatMap(({ parts }) => parts.flatMap(({ proof }) => proof?.id ?? []))).toEqual(PROOF_IDS);
});
