import { expect, test } from 'vitest';
import { check, finish } from './core/check/check.ts';
import { exerciseSource } from './exercises.ts';
import { native } from './programs.testkit.ts';

test.each([
  ['two-votes', 'persist-vote'],
  ['lost-entries', 'keep-entries'],
  ['early-commit', 'commit-term'],
] as const)('the exercise %s fails %s', (id, rule) => {
  expect(finish(check(native(exerciseSource(id)), { shrinks: false })).failure?.verdict.rule).toBe(rule);
});
