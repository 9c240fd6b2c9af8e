/** Correct programs must pass. `npm run own-evidence` gives the same programs many more runs. */
import { expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { CORRECT_PROGRAMS, native } from '../../programs.testkit.ts';
import { check, finish } from './check.ts';

test.each(CORRECT_PROGRAMS)('no false alarm: %s', (_name, source) => {
  const verdictOf = (stages, runs) => finish(check(native(source), { stages, runs, shrinks: false })).failure?.verdict;
  // The first three runs of stage 5 have no faults. The next three have one kind of faults each.
  expect(verdictOf([1, 2, 3, 4], sampleSize(5, 2)) ?? verdictOf([5], sampleSize(8, 6))).toBeUndefined();
});
