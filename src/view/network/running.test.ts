import { expect, test } from 'vitest';
import { presetScenario, runScenario, type Scenario } from '#scenario';
import { type Command, regionFrame } from '#sim';
import { machineIn } from './running.ts';

/** Regions on nodes 1, 2, 3 and on 1, 3, 4: how nodes 2 and 4 are, seen from each, when that has been done to them. */
function seen(type: 'crash' | 'pause') {
  const scenario = presetScenario('two-regions', undefined) as Scenario;
  const command = (node: number): Command => ({ type, node });
  const acts = [2, 4].map((node, at) => ({ after: 60 + at, command: command(node) }));
  const { last } = runScenario({ ...scenario, acts }, 62);
  return [1, 2].flatMap((region) => [2, 4].map((node) => machineIn(regionFrame(last, region), node)));
}

test('a machine is as it is, also where the region that is seen has no member there', () => {
  expect(seen('crash').map((machine) => machine?.health)).toEqual(['down', 'down', 'down', 'down']);
  expect(seen('pause').map((machine) => [machine?.health, machine?.paused])).toEqual(new Array(4).fill(['up', true]));
});
