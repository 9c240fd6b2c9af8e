/** Clusters of sizes that few built-in scenes have. */
import { expect, test } from 'vitest';
import { runScenario } from '#scenario';
import { DEFAULT_SETUP } from '#sim';
import { mountStage } from './mount.testkit.ts';
import { SMALL_LAPTOP } from './screens.testkit.ts';

test.each([1, 2, 4, 6, 7])('in an election among %i nodes, nothing is covered or clipped', async (voters) => {
  const scenario = { version: 1, name: 'Election', seed: 1, cluster: { ...DEFAULT_SETUP, voters }, acts: [] } as const;
  const isVoting = ({ flights, nodes }) => flights.length > 0 || nodes[0].state === 'StateLeader';
  const stage = await mountStage(SMALL_LAPTOP, scenario, { frame: runScenario(scenario, 20).frames.find(isVoting).number });
  expect(stage.visible('[data-mark="node"]')).toHaveLength(voters);
  expect(stage.faults()).toEqual([]);
});
