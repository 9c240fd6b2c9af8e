import { expect, test } from 'vitest';
import { experimentOf } from '#testkit/scenario/experiment/experiment';
import { resultCsv } from './report.ts';

const ENDINGS = `scenario: Endings
compare:
  "finishes":
  "waits":
  "fails":
  "stops early":
steps:
  measure first = term
  only "stops early": fail "Too early" if true
  let start = time
  only "fails": fail "Too late" if true
  only "waits": when term 9 within 1ms: wait
  measure length = time - start
`;

test('the CSV gives the outcome of each measure that has an unfinished run', () => {
  expect(resultCsv(experimentOf(ENDINGS, 1).result).split('\n')).toEqual([
    'variant,seed,first,length,length outcome',
    'finishes,1,0,0,finished',
    'waits,1,0,,waiting',
    'fails,1,0,,failed',
    'stops early,1,0,,neverBegun',
    '',
  ]);
});
