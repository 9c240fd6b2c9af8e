/** Correct programs must pass. `npm run own-evidence` gives the same programs many more runs. */
import { expect, test } from 'vitest';
import { CORRECT_PROGRAMS, native } from '../../programs.testkit.ts';
import { check, finish } from './check.ts';

test.each(CORRECT_PROGRAMS)('no false alarm: %s', (_name, source) => {
  expect(finish(check(native(source), { runs: 5, shrinks: false })).failure?.verdict).toBeUndefined();
});
