import { expect, test } from 'vitest';
import { presetScenario } from '../presets/library.ts';
import { runScenario } from '../run.ts';
import type { Scenario } from '../scenario.ts';
import { randomScenario } from './random.testkit.ts';

/** The keys of random scenarios are x, y and z. */
const REGIONS = [
  { from: 'a', on: [1, 2, 3] },
  { from: 'y', on: [1, 3, 4] },
  { from: 'z', on: [2, 4] },
];

/** What is done to one group by chance, done to three that share four nodes. */
function onRegions(seed: number): Scenario {
  const { acts, cluster, ...rest } = randomScenario(seed);
  const spread = acts.map(({ command, ...act }, at) => ({
    ...act,
    command: at % 3 === 0 ? command : { ...command, region: 1 + (at % 3) },
  }));
  return { ...rest, cluster: { ...cluster, voters: 4, learners: 0, regions: REGIONS }, acts: spread };
}

/** Some of the acts split a region instead, also where that cannot be. */
function withSplits(seed: number): Scenario {
  const { acts, ...rest } = onRegions(seed);
  const keys = ['x5', 'xx', 'y5', 'zz', 'b'];
  const split = (at: number) =>
    ({ type: 'split', node: 1 + ((at + seed) % 4), key: keys[(at + seed) % 5] ?? '', region: 1 + (at % 4) }) as const;
  return { ...rest, acts: acts.map((act, at) => (at % 7 === 2 ? { ...act, command: split(at) } : act)) };
}

test('whatever is done while regions split, each keeps every property of Raft, and has its keys for itself', async () => {
  let born = 0;
  for (let seed = 1; seed <= 60; seed += 1) {
    const scenario = withSplits(seed);
    const { last } = runScenario(scenario, (scenario.acts.at(-1)?.after ?? 0) + 600);
    const { regions = [], keys = [] } = last;
    born += keys.length - REGIONS.length;
    expect(
      regions.flatMap(({ violations }) => violations),
      `seed ${seed}`,
    ).toEqual([]);
    for (const [at, { region, from }] of keys.entries()) {
      const to = keys[at + 1]?.from;
      const held = regions[region - 1]?.nodes.filter(({ health, commit, applied }) => health === 'up' && applied === commit) ?? [];
      const newest = held.reduce((most, { applied }) => Math.max(most, applied), 0);
      const pairs = held.filter(({ applied }) => applied === newest).flatMap((node) => [...node.pairs.keys()]);
      expect(
        pairs.filter((key) => (at > 0 && key < from) || (to !== undefined && key >= to)),
        `seed ${seed}, region ${region}`,
      ).toEqual([]);
    }
  }
  expect(born).toBeGreaterThan(10);
});

test('whatever is done to nodes that many groups share, each group keeps every property of Raft', async () => {
  for (let seed = 1; seed <= 60; seed += 1) {
    const scenario = onRegions(seed);
    const { last } = runScenario(scenario, (scenario.acts.at(-1)?.after ?? 0) + 600);
    expect(
      last.regions?.map(({ violations }) => violations),
      `seed ${seed}`,
    ).toEqual([[], [], []]);
  }
});

test('where a region has moved away a client hears RegionNotFound and finds it; a member that missed the move asks placement, and goes', async () => {
  const { frames } = runScenario(presetScenario('region-forgotten', undefined) as Scenario, 900);
  const { calls = [], nodes = [] } = frames.at(-1)?.regions?.[0] ?? {};
  expect(calls.slice(-3).map(({ result }) => result && ('reason' in result ? result.reason : 'value' in result && result.value))).toEqual([
    'region-not-found',
    'not-leader',
    '1',
  ]);
  const gone = frames.flatMap(({ regions }) => regions?.[0]?.facts ?? []).filter(({ type }) => type === 'PlacementAsked');
  expect([gone.length > 0, nodes.map(({ member }) => member?.isGone)]).toEqual([true, [true, true, true, false, false, false]]);
});
