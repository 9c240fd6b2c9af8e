import { expect, test } from 'vitest';
import { framesOfActs, presetScenario } from '#scenario';
import { playedOnce } from '#testkit/scenario/played';
import { settledRun, until } from '#testkit/sim/run';
import { presetRun } from '../step/presets.testkit.ts';
import { EN } from '../text/en.ts';
import { groupsAfterLasso, groupsOf, partitionGroups, sidesOf } from './partition.ts';
import { badgeWordings } from './partition-text.ts';
import { reachOf } from './reach.ts';

test('a cluster with all links open is one group and one side', () => {
  const { world } = settledRun();
  expect(groupsOf(5, world.head.links)).toEqual([[1, 2, 3, 4, 5]]);
  expect(sidesOf(5, world.head.links)).toEqual([[1, 2, 3, 4, 5]]);
});

test('a partition shows its groups and which of them can commit', () => {
  const { world } = settledRun();
  world.act({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  expect(partitionGroups(world.head)).toEqual([
    { nodes: [1, 2], quorum: { incoming: { voters: 2, of: 5 }, outgoing: undefined, reached: false }, canCommit: false },
    { nodes: [3, 4, 5], quorum: { incoming: { voters: 3, of: 5 }, outgoing: undefined, reached: true }, canCommit: true },
  ]);
});

test('a crashed voter does not count towards what its side can do', () => {
  const { world } = settledRun();
  world.act({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  world.act({ type: 'crash', node: 4 });
  expect(partitionGroups(world.head).map((group) => group.canCommit)).toEqual([false, false]);
});

test('in a joint configuration a side needs a majority of both', () => {
  const { world, leader } = settledRun({ voters: 3 });
  world.act({ type: 'add-machine' });
  world.act({ type: 'add-machine' });
  const changes = [4, 5].map((nodeId) => ({ type: 'ConfChangeAddNode', nodeId }) as const);
  world.act({ type: 'conf-change', node: leader, changes, transition: 'ConfChangeTransitionJointExplicit', v1: false });
  until(world, (frame) => frame.nodes.every((node) => node.conf.votersOutgoing.length === 3));
  world.act({
    type: 'partition',
    groups: [
      [1, 4, 5],
      [2, 3],
    ],
  });
  expect(partitionGroups(world.head)).toEqual([
    { nodes: [1, 4, 5], quorum: { incoming: { voters: 3, of: 5 }, outgoing: { voters: 1, of: 3 }, reached: false }, canCommit: false },
    { nodes: [2, 3], quorum: { incoming: { voters: 2, of: 5 }, outgoing: { voters: 2, of: 3 }, reached: false }, canCommit: false },
  ]);
});

test('a chain of open links is one group, but it can commit only if one of it reaches a majority by itself', () => {
  const { world } = settledRun({ voters: 5 });
  const chain = [
    [1, 2],
    [2, 3],
    [3, 4],
    [4, 5],
  ];
  world.act({ type: 'partition', groups: chain });
  expect(partitionGroups(world.head).map(({ nodes, canCommit }) => ({ nodes, canCommit }))).toEqual([
    { nodes: [1, 2, 3, 4, 5], canCommit: true },
  ]);
  expect(reachOf(world.head, world.setup).map((reach) => reach.canLead)).toEqual([false, true, true, true, false]);
  world.act({ type: 'pause', node: 3 });
  expect(partitionGroups(world.head).map((group) => group.canCommit)).toEqual([false]);
});

test.each([
  [
    'a one-way cut',
    [
      [1, 2],
      [1, 3],
    ],
    [[1, 2, 3]],
  ],
  [
    'a bridge',
    [
      [1, 3],
      [3, 1],
    ],
    [[1, 2, 3]],
  ],
  [
    'cuts in both directions',
    [
      [1, 2],
      [2, 1],
      [3, 2],
      [2, 3],
    ],
    [[1, 3], [2]],
  ],
])('the sides after %s', (_, cut, sides) => {
  const { world } = settledRun({ voters: 3 });
  expect(sidesOf(3, world.act({ type: 'topology', cut }).links)).toEqual(sides);
});

test('a lasso makes a side of its own, and a second one a third', () => {
  expect(groupsAfterLasso([[1, 2, 3, 4, 5]], [4, 5])).toEqual([
    [1, 2, 3],
    [4, 5],
  ]);
  expect(
    groupsAfterLasso(
      [
        [1, 2, 3],
        [4, 5],
      ],
      [3, 4],
    ),
  ).toEqual([[1, 2], [5], [3, 4]]);
});

test('a lasso round nobody, everybody, or a side that stands alone already changes nothing', () => {
  expect(groupsAfterLasso([[1, 2, 3]], [])).toBeUndefined();
  expect(groupsAfterLasso([[1, 2, 3]], [1, 2, 3])).toBeUndefined();
  expect(groupsAfterLasso([[1], [2, 3]], [2, 3])).toBeUndefined();
});

test('in Figure 10 each side counts the voters of its own configuration', () => {
  const scenario = presetScenario('figure-10');
  const last = playedOnce(scenario, framesOfActs(scenario)).frames.at(-1);
  expect(partitionGroups(last, scenario.cluster).map(({ quorum }) => quorum.incoming)).toEqual([
    { voters: 2, of: 3 },
    { voters: 3, of: 5 },
  ]);
});

test('under a broken rule a badge forecasts nothing', () => {
  const { run } = presetRun('ongaro-2015');
  const [side] = partitionGroups(run.frame(70), run.setup());
  expect(badgeWordings(EN.network, side)).toEqual([]);
});
