import { expect, test } from 'vitest';
import { PRESETS, readScenarioFile, runScenario, runScenarioFile } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { randomScenario } from '#testkit/scenario/sample/random';
import { EN } from '../text/index.ts';
import { marksOf } from './mark.ts';
import { stepAt } from './step.ts';
import { narratedRun } from './stories.testkit.ts';

function presetRun(id) {
  const { file } = readScenarioFile(PRESETS.find((preset) => preset.id === id).text);
  const { scenario, frames, steps } = runScenarioFile(file, WITH_PROGRAMS);
  return { ...narratedRun(scenario.cluster, frames), scenes: steps };
}

const causesAt = (run, step, isDetailed = false) => marksOf(stepAt(run, step, isDetailed).marks, 'cause').map(({ flight }) => flight);
const nameOf = ({ message }) => `${message.type} ${message.from}→${message.to}`;

test.each([
  ['the deciding vote', 'calm-election', 17, ['MsgVoteResp 1→3']],
  ['the request that a disk write completes', 'log-replication', 56, ['MsgApp 2→4']],
  ['the acknowledgement that commits', 'log-replication', 64, ['MsgAppResp 4→2']],
  ['nothing at a command', 'log-replication', 47, []],
])('the cause is %s', (_, id, step, causes) => {
  expect(causesAt(presetRun(id), step).map(nameOf)).toEqual(causes);
});

test.each([
  ['calm-election', 7, ['3: election timeout']],
  ['disruptive-returner-prevote', 123, ['2: election timeout']],
  ['log-replication', 49, ['2: saved to disk']],
  ['log-replication', 88, ['2: write y=1']],
  ['log-replication', 56, []],
])('in %s, the causes inside a node at step %i are %j', (id, step, labels) => {
  const triggers = marksOf(stepAt(presetRun(id), step).marks, 'trigger');
  expect(triggers.map(({ node, wordings }) => `${node}: ${wordings(EN)[0]}`)).toEqual(labels);
});

test('a scene that happens to stop on an unrelated delivery has no cause', () => {
  const run = presetRun('log-replication');
  const { frame } = run.scenes.at(-1);
  expect(stepAt(run, frame).decision.message).toBeDefined();
  expect(causesAt(run, frame)).toEqual([]);
});

test('in random runs, each event has its own delivery as its cause, unless an outcome sums it up', () => {
  for (let seed = 1; seed <= sampleSize(30, 3); seed++) {
    const scenario = randomScenario(seed);
    const { frames } = runScenario(scenario, 200);
    const run = narratedRun(scenario.cluster, frames);
    for (const { number, event } of frames.filter(({ manual }) => manual === undefined)) {
      const hasCause = event.type === 'deliver' && run.narrator.outcomeAt(run, number, false) === undefined;
      expect(causesAt(run, number, true)).toEqual(hasCause ? [event.flight] : []);
    }
  }
});
