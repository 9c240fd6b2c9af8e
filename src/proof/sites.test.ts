/** A campaign in clusters with sites. `FLOTILLA_SEED` chooses other runs. */
import { expect, test } from 'vitest';
import { DEFAULT_SETUP } from '#sim';
import { chaosRun } from './chaos.ts';
import { STRATEGIES } from './swarm.ts';

const FIRST = 1_000 * Number(process.env.FLOTILLA_SEED ?? 1);
const cluster = {
  voters: 5,
  learners: 0,
  latency: DEFAULT_SETUP.latency,
  sites: [
    { name: 'A', nodes: [1, 2] },
    { name: 'B', nodes: [3, 4] },
    { name: 'C', nodes: [5] },
  ],
  roundTrips: {
    inside: 1_000,
    between: [
      ['A', 'B', 10_000],
      ['A', 'C', 60_000],
      ['B', 'C', 40_000],
    ],
  },
};

test('runs across sites are safe and linearizable, and recover once they are healed', () => {
  const runs = Array.from({ length: 30 }, (_, i) => chaosRun(FIRST + i, { strategy: STRATEGIES[i % 5], events: 600, cluster }));
  expect(runs.flatMap(({ seed, failure }) => (failure ? { seed, failure } : []))).toEqual([]);
  expect(runs.filter(({ liveness }) => liveness === 'alive').length).toBeGreaterThan(15);
});
