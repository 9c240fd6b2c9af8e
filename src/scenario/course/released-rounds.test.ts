/** The digests are those of version 1.1.0. Links and assignments depend on them, so they never change. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { DECISION_KINDS } from '../decision/decision.ts';
import { questionsOf, runLesson } from './own-lesson.ts';
import { generateDecision, roundSource } from './round.ts';

const digest = (value) => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

test('numbered rounds keep their questions and keys', () => {
  const decisions = [0, 7, 8, 9, 11, 2026, 999_999_999].map((seed) => {
    const { run } = runLesson(roundSource(seed, 'en', WITH_PROGRAMS), 'en', WITH_PROGRAMS);
    return questionsOf(run).map(({ decision }) => decision);
  });
  expect(digest(decisions)).toMatchInlineSnapshot(`"b25b494c5a5b1a94"`);
});

test('the homework items of the three roles keep their questions and keys', () => {
  const kinds = Object.values(DECISION_KINDS).flat();
  const decisions = kinds.map((kind) => [1, 2, 3].map((seed) => generateDecision(kind, seed, WITH_PROGRAMS).decision));
  expect(digest(decisions)).toMatchInlineSnapshot(`"1aa116050fdf6ab7"`);
});
