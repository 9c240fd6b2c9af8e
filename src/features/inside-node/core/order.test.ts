import { expect, test } from 'vitest';
import { chaosRun } from '#proof';
import { PRESETS, presetScenario, runScenario, type Scenario } from '#scenario';
import { LocalRun } from '#sim';
import { storm } from '#testkit/features/etcd/core/chaos/storm';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { isSame, toldBy, writtenDown, wrongSteps } from './order.testkit.ts';
import { randomRaftexample } from './raftexample.testkit.ts';

/** Events that a run goes on for after the last thing that was done in it. */
const AFTERWARDS = 200;

function play({ cluster, seed, acts }: Scenario): void {
  const run = new LocalRun(cluster, seed, WITH_PROGRAMS);
  for (const { after, command, at } of acts) {
    run.runTo(after);
    if (run.head.number === after) run.act(command, at);
  }
  run.runTo(run.head.number + AFTERWARDS);
}

/** Of etcd clusters those that differ most in what a server does above the core. */
const OF_ETCD = ['etcd-put', 'etcd-lock', 'etcd-watch', 'etcd-grow', 'etcd-stop'];
// The Inside view exists only for etcd's core.
const SCENARIOS = PRESETS.filter(({ text }) => !text.includes('algorithm: paper'))
  .filter(({ id }) => !id.startsWith('etcd-') || OF_ETCD.includes(id))
  .map(({ id }) => presetScenario(id, undefined, WITH_PROGRAMS) as Scenario)
  // Groups on the same machine write down one order together.
  .filter(({ cluster }) => cluster.regions.length === 0);

test('every message, write, answer and fact of all presets is in one substep, in the order in which the machines did it', () => {
  expect(SCENARIOS.flatMap((scenario) => wrongSteps(scenario.name, () => play(scenario)))).toEqual([]);
});

test('the same in random runs, in which anything may fail', () => {
  const wrong = (seed: number, events: number) => wrongSteps(`chaos ${seed}`, () => chaosRun(seed, { events, liveness: false }));
  expect(Array.from({ length: sampleSize(500, 100) }, (_, i) => wrong(i + 1, 80)).flat()).toEqual([]);
  // Longer ones in which more is rare: reads asked in an earlier term, and a change of members by which more is committed.
  expect([1_058, 1_306, 1_487, 1_813, 2_050, 2_683, 2_808].flatMap((seed) => wrong(seed, 400))).toEqual([]);
});

test('the same where etcd servers print, call each other and propose within one event', () => {
  // In these runs, events with the same facts and messages have different orders.
  const seeds = [1, 16, 17, ...Array.from({ length: sampleSize(30, 0) }, (_, i) => 18 + i)];
  expect(seeds.flatMap((seed) => wrongSteps(`storm ${seed}`, () => storm(seed)))).toEqual([]);
  expect(wrongSteps('handover', () => play(presetScenario('etcd-certificates', 101, WITH_PROGRAMS) as Scenario))).toEqual([]);
}, 60_000);

test('the same in random runs of raftexample, which saves first, holds proposals and stops when it is removed', () => {
  const scenarios = Array.from({ length: sampleSize(100, 25) }, (_, i) => randomRaftexample(i + 1));
  expect(scenarios.flatMap((scenario) => wrongSteps(scenario.name, () => play(scenario)))).toEqual([]);
});

test('a step that is left out, or stands in another place, is found', () => {
  let tried = 0;
  writtenDown(
    () => play(presetScenario('log-replication', undefined) as Scenario),
    ({ steps, order }) => {
      const telling = steps.filter((step) => toldBy([step]).length > 0);
      telling.forEach((step, i) => {
        const others = telling.toSpliced(i, 1);
        expect(isSame(toldBy(others), order)).toBe(false);
        if (i > 0) expect(isSame(toldBy(others.toSpliced(i - 1, 0, step)), order)).toBe(false);
        tried += 1;
      });
    },
  );
  expect(tried).toBeGreaterThan(100);
});

test('raftexample breaks no property in random runs, in which proposals wait and nodes are removed', () => {
  const runs = Array.from({ length: 100 }, (_, i) => runScenario(randomRaftexample(i + 1)));
  expect(runs.flatMap(({ last }) => last.violations)).toEqual([]);
  const facts = runs.flatMap(({ frames }) => frames.flatMap((frame) => frame.facts.map(({ type }) => type)));
  expect([...new Set(facts)]).toEqual(expect.arrayContaining(['ProposalHeld', 'ProposalsReleased', 'Stopped', 'SnapshotInstalled']));
});
