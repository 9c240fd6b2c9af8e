import { expect, test } from 'vitest';
import { EN } from '../text/en.ts';
import { expectationCounts } from './file-words.ts';

const mistaken = (line, mistake) => ({ line, ok: false, mistake });

test('a line with a mistake is counted once, and not as an expectation', () => {
  const mistakes = [mistaken(5, 'bare-time'), mistaken(8, 'follower-prefix'), mistaken(8, 'safe-within')];
  const checks = [true, false].map((ok, at) => ({ line: 9 + at, ok }));
  expect(expectationCounts(EN, [...mistakes, ...checks])).toEqual(['2 lines have errors.', '1 of 2 expectations are met.']);
  expect(expectationCounts(EN, mistakes.slice(0, 1))).toEqual(['1 line has an error.']);
  expect(expectationCounts(EN, [])).toEqual([]);
});
