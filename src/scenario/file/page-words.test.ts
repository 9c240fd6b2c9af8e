import { expect, test } from 'vitest';
import { SENT_TYPES } from '#sim';
import { EN } from '#view/text';
import { movesRun } from '../authoring/outline.ts';
import { printScenarioFile } from './print.ts';
import { readScenarioFile } from './read.ts';
import { fileWith, runSteps } from './steps.testkit.ts';

test.each([
  ['isolate old', 'partition old | rest'],
  ['cut 2 -> 3; isolate 1', 'cut 2 -> 3; topology 2 -> 3 1 -> 2 2 -> 1 1 -> 3 3 -> 1'],
  ['heal', 'heal-all'],
  ['wait 1.5 s', 'after 1.5s: wait'],
  ['after 1s: wait 20ms', 'after 1020ms: wait'],
  ['expect safe for 1s', 'after 1s: wait'],
  ['put x = 1 at old; drop appendentries old -> 3', 'put x = 1 at old; drop MsgApp 1 -> 3'],
  ['delay AppendEntries reply by 5ms', 'delay MsgAppResp by 5ms'],
  ['when inflight(1, 2, "Heartbeat") > 0: wait', 'when inflight(1, 2, "MsgHeartbeat") > 0: wait'],
  ['filter-all drop PreVote RequestVote reply hold Heartbeat', 'filter-all drop MsgPreVote MsgVoteResp hold MsgHeartbeat'],
  ['let reply = 1; put x = 1 at 1; drop AppendEntries reply -> 2', 'put x = 1 at 1; drop MsgApp 1 -> 2'],
  ['let for = 3; let the = 2; let isolate = 1; expect electable isolate for 2; expect leader not for; crash the', 'crash 2'],
])('"%s" runs like "%s"', (steps, longForm) => {
  const run = runSteps(`${steps}; crash 3`, 3);
  expect(run.trouble).toBeUndefined();
  expect(run.scenario).toEqual(runSteps(`${longForm}; crash 3`, 3).scenario);
});

test.each(SENT_TYPES)('a file accepts the name that the page gives %s', (type) => {
  expect(runSteps(`filter-all drop ${EN.messageName(type)}`).scenario.acts[0]?.command).toMatchObject({ drop: [type] });
});

test('an expectation with "for" fails at the first event that breaks it', () => {
  const [broken] = runSteps('crash old; expect no leader for 2s').expectations;
  const [elected] = runSteps('crash old; expect leader within 2s').expectations;
  expect(broken).toMatchObject({ ok: false, frame: elected.frame, time: elected.time });
  expect(runSteps('crash old; crash f; expect no leader for 2s', 3).expectations).toMatchObject([{ ok: true }]);
});

test('the lesson editor knows which of the short forms let time pass', () => {
  const read = readScenarioFile(fileWith('wait; wait 1s; expect safe for 1s'));
  expect(read.ok && read.file.steps.slice(2).map(movesRun)).toEqual([false, true, true]);
});

test('an exported file names the message behind a number', () => {
  const { scenario, frames } = runSteps('put x = 1 at old; drop AppendEntries old -> 3');
  const text = printScenarioFile({ scenario, frameAt: (number) => frames[number] });
  expect(text).toMatch(/drop \d+ {2}# AppendEntries 1 -> 3\n/);
  expect(readScenarioFile(text).ok).toBe(true);
});
