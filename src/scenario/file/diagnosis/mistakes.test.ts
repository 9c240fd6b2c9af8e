import { expect, test } from 'vitest';
import { failedExpectationText } from '#view/export';
import { EN } from '#view/text';
import { runLesson } from '../../course/own-lesson.ts';
import { readScenarioFile } from '../read.ts';
import { fileWith, runSteps } from '../steps.testkit.ts';
import { mistakesInText } from './text-mistakes.ts';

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
  ['crash old; expect term 1 for 2s', 'The term has reached 2. This condition means “at least”'],
  ['crash old; expect term 1 for 2s', 'Write “expect term == 1 for 2s” for exactly that term'],
  ['conf-change at leader remove 4 remove 5 v1', 'write “conf-change at leader remove 4 remove 5”.'],
  ['crash follower; after 1s: restart follower', 'write “after 1s: restart chosen” here.'],
  ['crash leader; when leader: restart leader', 'write “when leader: restart chosen” here.'],
  ['pause 5; resume follower(2)', 'write “let chosen = follower(2)” before the fault'],
  ['wait 1s; expect leader by 10ms', '“by” counts from the start of the run'],
  ['crash old; expect leader not old by 10ms', 'write “expect leader not old within 10ms”.'],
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
  'expect term 1 for 1s',
  'crash old; when term 2: expect term 1',
  'at 1s: expect leader by 1s',
  'restart 2; restart f; expect safe',
  'pause follower; resume follower; expect safe',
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

test('a restart of a running node by its number, and an exported v1 change, stay warnings', () => {
  const { expectations, warnings } = runSteps('restart 2; step 500: conf-change at 1 remove 4 remove 5 v1', 5, ['ticksWaitForDisk: on']);
  expect({ expectations, reasons: warnings.map(({ reason }) => reason) }).toEqual({
    expectations: [],
    reasons: ['node-is-up', 'legacy-change'],
  });
});

test.each([
  ['wait', ['latency: 200'], ['bare-time']],
  ['expect safe within 1s', [], ['safe-within']],
  ['crash follower2', [], ['follower-prefix']],
  ['crash follower; restart follower', [], ['running-role']],
  ['conf-change at leader remove 4 remove 5 v1', [], ['legacy-change']],
  ['wait 1s; after 1s: expect leader by 1500ms', [], ['passed-deadline']],
  ['put x = follower2 at old; isolate f; wait 1s; expect leader by 2s; scene "A": The followers wait.', [], []],
])('without a run, "%s" with %j has the mistakes %j', (steps, options, expected) => {
  const found = mistakesInText(readScenarioFile(fileWith(steps, 5, options)).file);
  const played = runSteps(steps, 5, options).expectations.filter(({ mistake }) => mistake);
  expect(found.map(({ mistake }) => mistake)).toEqual(expected);
  expect(found.map(({ line, hint }) => [line, hint])).toEqual(played.map(({ line, hint }) => [line, hint]));
});
