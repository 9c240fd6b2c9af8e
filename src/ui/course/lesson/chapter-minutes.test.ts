import { expect, test } from 'vitest';
import { minutesOf } from './chapter-minutes.ts';
import { CORE_CHAPTERS, COURSE_CHAPTERS } from './chapters.ts';

test.each(COURSE_CHAPTERS)('$id fits one sitting of little more than fifteen minutes', (chapter) => {
  expect(minutesOf(chapter)).toBeGreaterThan(5);
  expect(minutesOf(chapter)).toBeLessThanOrEqual(18);
});

test.each([
  ['a round of five decisions', { kind: 'decide', id: 'elections-1' }, 4],
  ['a challenge of seven commands', { kind: 'challenges', id: '25-figure-8-by-hand' }, 3],
  ['a run with five scenes and two questions', { kind: 'lessons', id: 'unit-majority' }, 2],
] as const)('%s is estimated from its inputs', (_name, part, minutes) => {
  expect(minutesOf({ id: 'consensus', parts: [part], misconceptions: [] })).toBe(minutes);
});

test('the core stays well below the 91 minutes of 1.3.0', () => {
  expect(CORE_CHAPTERS.reduce((sum, chapter) => sum + minutesOf(chapter), 0)).toBeLessThanOrEqual(82);
});

test('the core is chapters 1 to 6, and holds the five steps of the proof', () => {
  expect(CORE_CHAPTERS).toEqual(COURSE_CHAPTERS.slice(0, 6));
  expect(CORE_CHAPTERS.flatMap(({ proofSteps = [] }) => proofSteps)).toEqual([1, 2, 3, 4, 5]);
});
