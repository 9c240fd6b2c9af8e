/** A campaign in which clients append, read and retry. `FLOTILLA_SEED` chooses other runs. */
import { expect, test } from 'vitest';
import { runScenario } from '#scenario';
import { staleReadsIn } from '#sim';
import { History } from './calls.ts';
import { chaosRun } from './chaos.ts';
import { checkLinearizable } from './linearizability.ts';
import { STRATEGIES } from './swarm.ts';

const FIRST = 1_000 * Number(process.env.FLOTILLA_SEED ?? 1);
const runsOf = (count, options) =>
  Array.from({ length: count }, (_, i) => chaosRun(FIRST + i, { strategy: STRATEGIES[i % 5], liveness: false, events: 600, ...options }));

/** Replays the run and goes on, because a chaos run ends at its first violation, before a client has seen the harm. */
function verdictOf({ scenario, events }, cluster = {}) {
  const { frames } = runScenario({ ...scenario, cluster: { ...scenario.cluster, ...cluster } }, events);
  const history = new History();
  for (const frame of frames) history.note(frame);
  return checkLinearizable(history.operations(), 200_000).verdict;
}

const SOUND = runsOf(40, { workload: 'appends' });

test('with sessions, every history of appends and retries is linearizable', () => {
  expect(SOUND.flatMap(({ seed, failure }) => (failure ? { seed, failure } : []))).toEqual([]);
  expect(SOUND.filter(({ probes }) => probes.get('RequestRepeated') > 0).length).toBeGreaterThan(5);
});

test('without sessions, the checker rejects a history of the same commands', () => {
  const withDuplicates = SOUND.filter(({ probes, scenario }) => probes.get('RequestRepeated') > 0 && !scenario.cluster.leaseReads);
  expect(new Set(withDuplicates.map((run) => verdictOf(run)))).toEqual(new Set(['linearizable']));
  expect(withDuplicates.map((run) => verdictOf(run, { brokenRules: ['M29'] }))).toContain('illegal');
});

test('a local read violates no property, and a history with a stale one is not linearizable', () => {
  const runs = runsOf(40, { workload: 'local-reads' });
  expect(runs.flatMap(({ seed, failure }) => (failure ? { seed, failure } : []))).toEqual([]);
  const isStale = (frame) => frame.facts.some(({ type }) => type === 'LocalReadServed') && staleReadsIn(frame).length > 0;
  const stale = runs.filter(({ scenario, events }) => runScenario(scenario, events).frames.some(isStale));
  expect(stale.length).toBeGreaterThan(2);
  expect(new Set(stale.map((run) => verdictOf(run)))).toEqual(new Set(['illegal']));
});
