import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { chaosRun } from './chaos.ts';
import { STRATEGIES } from './swarm.ts';

const ONGARO = readFileSync('src/scenario/presets/ongaro-2015.raft', 'utf8');
const play = (source) => runScenarioFile(readScenarioFile(source).file);

function expectHolds(cluster, steps) {
  const { trouble, expectations, frames } = play(
    `scenario: test\ncluster:\n  membership: paper\n  firstTimeouts: 155 295 295 295\n  ${cluster.join('\n  ')}\nsteps:\n  ${steps.join('\n  ')}\n  expect safe`,
  );
  expect([trouble, expectations.filter(({ ok }) => !ok)]).toEqual([undefined, []]);
  return frames;
}

test('the story of ongaro-2015 is safe, because the new leader must commit before it changes the members', () => {
  const { frames, trouble } = play(
    ONGARO.replace('brokenRules: M19', 'membership: paper').replace('when nodes[2].commit == 3', 'after 40ms'),
  );
  const refusals = frames.flatMap(({ facts }) => facts.filter(({ type }) => type === 'ConfChangeIgnored'));
  expect([trouble, frames.at(-1).violations]).toEqual([undefined, []]);
  expect(refusals).toMatchObject([{ node: 2, reason: { type: 'new-leader' } }]);
});

test('M19 takes that correction away', () => {
  const { frames } = play(ONGARO.replace('brokenRules: M19', 'brokenRules: M19\n  membership: paper'));
  expect(frames.at(-1).violations.map(({ property }) => property)).toContain('leader-completeness');
});

test('a configuration counts once stored, survives a restart, and stops counting when it is overwritten', () => {
  expectHolds(
    ['voters: 3'],
    [
      'when agreed: partition 1 | 2 3',
      'conf-change at 1 add 4 add 5',
      'expect nodes[1].joint',
      'after 20ms: crash 1',
      'when established: restart 1',
      'expect nodes[1].joint',
      'heal-all',
      'expect agreed within 2s',
      'expect nodes[1].voters == 3 and not nodes[1].joint',
    ],
  );
});

test('a node whose removal is not committed is elected if nobody else can be', () => {
  expectHolds(
    ['voters: 2'],
    [
      'when agreed: partition 1 | 2',
      'conf-change at 1 remove 1',
      'after 20ms: crash 1',
      'restart 1',
      'heal-all',
      'expect leader 1 within 5s',
      'expect leader 2 within 2s',
      'expect nodes[2].voters == 1',
    ],
  );
});

test('a new member accepts a snapshot from before the entry that adds it', () => {
  expectHolds(
    ['voters: 1', 'snapshotEvery: 1', 'catchUpEntries: 0'],
    ['when agreed: add-machine', 'after 20ms: conf-change at 1 add 2', 'expect nodes[2].commit == 2 within 1s'],
  );
});

test.each(['algorithm: paper', 'etcd: on', 'regions: a on 1 2 3'])('it is refused by name beside %s', (option) => {
  expect(readScenarioFile(`scenario: test\ncluster:\n  membership: paper\n  ${option}\nsteps:\n  expect safe`).problems).toMatchObject([
    { line: 3, code: 'membership-conflict' },
  ]);
});

test('random runs with faults are safe and live', () => {
  const floor = sampleSize(30, 9);
  const failed: number[] = [];
  let withChanges = 0;
  for (let number = 0; number < 170; number++) {
    // A sample continues until enough of its runs have changed the members.
    if (number >= sampleSize(170, 50) && withChanges > floor) break;
    const run = chaosRun(number + 1, { strategy: STRATEGIES[number % STRATEGIES.length], membership: 'paper' });
    if (run.failure !== undefined) failed.push(run.seed);
    if (run.scenario.acts.some(({ command }) => command.type === 'conf-change')) withChanges += 1;
  }
  expect(failed).toEqual([]);
  expect(withChanges).toBeGreaterThan(floor);
});
