import { expect, test } from 'vitest';
import { failedExpectationText } from '#view/export';
import { EN } from '#view/text';
import { runLesson } from '../../course/own-lesson.ts';
import { fileWith, runSteps } from '../steps.testkit.ts';

const failuresOf = ({ expectations }) => expectations.filter(({ ok }) => !ok).map((each) => failedExpectationText(EN, each));

test.each([
  ['expect safe within 5s', 'Write “expect safe for 5s”.'],
  ['after 10ms: expect safe by 5s', 'Write “after 10ms: expect safe for 5s”.'],
  ['expect violations == 0 within 1s', 'Write “expect violations == 0 for 1s”.'],
  ['let follower2 = 4; crash follower2', 'Rename “follower2” to “f2” in its “let” step, and write “crash f2”.'],
  [
    'crash follower2',
    'Here “follower2” is node 2. Every word that begins with “follower” means the first follower. Write “crash follower(2)”.',
  ],
  ['pause follower1; resume f', 'Write “pause follower(1)”.'],
  ['put follower2 = "follower2" at follower3', 'Write “put follower2 = "follower2" at follower(3)”.'],
  ['crash followers', '“crash follower(1)” and “crash follower(2)”'],
  ['expect node follower2 is follower', 'Write “expect node follower(2) is follower”.'],
])('"%s" fails with "%s"', (steps, corrected) => {
  const run = runSteps(steps);
  expect(failuresOf(run)).toEqual([expect.stringContaining(corrected)]);
  expect({ checks: run.expectations.length, warnings: run.warnings, trouble: run.trouble }).toEqual({ checks: 1, warnings: [] });
});

test.each([
  ['latency: 200', 'Write “latency: 200ms” for milliseconds, or “latency: 200us” to keep this run.'],
  ['callTimeout: 2000000', 'Write “callTimeout: 2000000us” to keep this run.'],
])('the option "%s" fails with "%s"', (option, corrected) => {
  expect(failuresOf(runSteps('wait', 3, [option]))).toEqual([expect.stringContaining(corrected)]);
});

test.each([
  'expect safe',
  'expect safe for 1s',
  'crash old; expect no leader within 1s',
  'expect violations == 0 and leaders == 1 within 1s',
])('"%s" passes', (steps) => {
  expect(runSteps(steps, 3, ['jitter: 0']).expectations).toMatchObject([{ ok: true }]);
});

test('a lesson with all three mistakes still plays', () => {
  const steps = 'scene "A"; ask "Who is down?": nodes[n].role == "down"; crash follower2; expect safe within 1s; scene "B"';
  const played = runLesson(fileWith(steps, 3, ['jitter: 5']), 'en');
  expect(played.ok && played.run.expectations.map(({ mistake }) => mistake)).toEqual(['bare-time', 'follower-prefix', 'safe-within']);
});
