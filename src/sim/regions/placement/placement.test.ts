/** The rules of PD as tables of cases, after its own tests (`pkg/schedule/schedulers`, `pkg/schedule/checker`, `server/cluster`). */
import { expect, test } from 'vitest';
import { type Cluster, NOW, placementOf, reported } from './placement.testkit.ts';
import type { RegionReport } from './reports.ts';
import { PD_RULES, type Scheduler } from './rules.ts';
import type { OperatorGoal } from './steps.ts';

const MINUTE = 60_000_000;
/** Only this scheduler may do something, one thing at a time. */
const only = (by: Scheduler) => {
  const none = { repair: 0, 'balance-leader': 0, 'balance-region': 0, 'hot-region': 0 };
  return { most: { ...none, [by]: 1 } };
};

/** What it proposes first; or why not. */
function answer(by: Scheduler, cluster: Cluster): OperatorGoal | string | undefined {
  const placement = placementOf({ ...cluster, rules: { ...only(by), ...cluster.rules } });
  placement.decide(NOW);
  return placement.operators[0]?.goal ?? placement.refusals[by]?.type;
}

const FOUR = [1, 2, 3, 4];
const R1 = [reported(1, [4, 1, 2, 3])];
// A region of four members, as PD's tests have it.
const four = { members: 4, leaderTolerance: 2 };

test.each<[what: string, leads: readonly number[], expected: OperatorGoal | string, more?: Partial<Cluster>]>([
  ['TestBalanceLimit: within the tolerance', [7, 8, 9, 9], 'tolerated'],
  ['TestBalanceLimit: beyond it', [7, 8, 9, 15], { lead: 1 }],
  ['TestBalanceLeaderTolerantRatio: 14 and 10', [10, 10, 10, 13], 'tolerated'],
  ['TestBalanceLeaderTolerantRatio: 15 and 10', [10, 10, 10, 14], { lead: 1 }],
  ['TestBalanceLeaderTolerantRatio: a wider one', [10, 10, 10, 14], 'tolerated', { rules: { members: 4, leaderTolerance: 6 } }],
  ['TestBalanceFilter: the emptiest', [1, 2, 3, 15], { lead: 1 }],
  ['TestBalanceFilter: one that is to be emptied still gives leaders away', [1, 2, 3, 15], { lead: 1 }, { leaving: [4] }],
  ['TestBalanceFilter: the emptiest is silent', [1, 2, 3, 15], 'no-region', { silent: { 1: 31 * MINUTE } }],
  ['PD’s own tolerance: ten more are not enough', [5, 5, 5, 14], 'tolerated', { rules: { members: 4 } }],
  ['PD’s own tolerance: eleven are', [5, 5, 5, 15], { lead: 1 }, { rules: { members: 4 } }],
])('balance-leader, %s', (_what, leads, expected, more) => {
  expect(answer('balance-leader', { nodes: FOUR, leads, regions: R1, rules: four, ...more })).toEqual(expected);
});

test.each<[what: string, leads: readonly number[], regions: readonly RegionReport[], expected: OperatorGoal | string]>([
  ['out of the fullest', [1, 2, 2, 15], [reported(1, [4, 2, 3]), reported(2, [3, 1, 2])], { lead: 2 }],
  ['into the emptiest, where the fullest cannot give', [1, 14, 14, 15], [reported(1, [4, 2, 3]), reported(2, [3, 1, 2])], { lead: 1 }],
  ['between others', [0, 2, 14, 16], [reported(1, [3, 2, 4]), reported(2, [1, 2, 3])], { lead: 2 }],
  ['nowhere', [9, 10, 10, 10], [reported(1, [4, 2, 3]), reported(2, [1, 2, 3])], 'tolerated'],
  ['to one that has none', [10, 13, 0, 15], [reported(1, [4, 2, 3]), reported(2, [1, 2, 3])], { lead: 3 }],
])('balance-leader, TestBalanceSelector: %s', (_what, leads, regions, expected) => {
  expect(answer('balance-leader', { nodes: FOUR, leads, regions, rules: { leaderTolerance: 2 } })).toEqual(expected);
});

test('balance-leader stops inside its tolerance, and counts what is under way (TestTransferLeaderOut)', () => {
  const regions = Array.from({ length: 7 }, (_, at) => reported(at + 1, [4, 1, 2, 3]));
  const rules = { members: 4, leaderTolerance: 0, most: { ...only('balance-leader').most, 'balance-leader': 20 } };
  const placement = placementOf({ nodes: FOUR, leads: [7, 8, 9, 5], regions, rules });
  placement.decide(NOW);
  expect(placement.operators.map(({ goal }) => goal.lead).sort()).toEqual([1, 1, 2]);
  expect(placement.refusals['balance-leader']).toMatchObject({ type: 'tolerated' });
});

/** Regions on nodes 1, 2 and 3, and a fourth node with some others. */
const spread = (count: number, more: Partial<RegionReport> = {}) =>
  Array.from({ length: count }, (_, at) => reported(at + 1, [1, 2, 3], { size: 96, ...more }));

test.each<[what: string, regions: readonly RegionReport[], expected: OperatorGoal | string, more?: Partial<Cluster>]>([
  ['no other node (TestBalanceRegionReplicas3)', spread(16), 'tolerated', { nodes: [1, 2, 3] }],
  ['a new node gets a member', spread(16), { add: 4, remove: 1 }],
  ['the difference is two regions', spread(2), 'tolerated'],
  ['the difference is three regions', spread(3), { add: 4, remove: 1 }],
  ['or a share of the fullest node, on each side', spread(40), 'tolerated', { leads: [0, 0, 0, 36], rules: { regionShare: 0.05 } }],
  ['and one more', spread(40), { add: 4, remove: 1 }, { leads: [0, 0, 0, 35], rules: { regionShare: 0.05 } }],
  ['the new node is silent', spread(16), 'tolerated', { silent: { 4: MINUTE } }],
  ['all are hot', spread(16, { written: PD_RULES.hotWrites }), 'no-region'],
  ['not whole (StatusRegionNotReplicated)', spread(16), 'no-region', { rules: { members: 5 } }],
])('balance-region: %s', (_what, regions, expected, more) => {
  expect(answer('balance-region', { nodes: FOUR, regions, ...more })).toEqual(expected);
});

test('balance-region takes a member that is behind first (TestBalanceRegionReplacePendingRegion)', () => {
  const regions = [...spread(2), reported(3, [2, 1, 3], { pending: [1] })];
  const placement = placementOf({ nodes: FOUR, leads: [5], regions, rules: only('balance-region') });
  placement.decide(NOW);
  expect(placement.operators[0]).toMatchObject({ region: 3, goal: { add: 4, remove: 1 } });
});

const conf = (voters: readonly number[], learners: readonly number[] = [], votersOutgoing: readonly number[] = []) => ({
  conf: { voters, learners, votersOutgoing },
});

test.each<[what: string, region: RegionReport, expected: OperatorGoal | string, more?: Partial<Cluster>]>([
  ['all is well', reported(1, [1, 2, 3]), 'nothing'],
  ['too few members go to the emptiest node (TestBasic)', reported(1, [1, 2]), { add: 4 }, { leads: [4, 3, 2, 1] }],
  ['or to the next one, if that is silent', reported(1, [1, 2]), { add: 3 }, { leads: [4, 3, 2, 1], silent: { 4: MINUTE } }],
  ['too many: the fullest loses one', reported(1, [2, 1, 3, 4]), { remove: 1 }, { leads: [4, 3, 2, 1] }],
  ['a node is silent, but not for long', reported(1, [1, 2, 3]), 'not-yet', { silent: { 2: 29 * MINUTE } }],
  ['a node is silent for half an hour (TestDownPeer)', reported(1, [1, 2, 3]), { add: 4, remove: 2 }, { silent: { 2: 30 * MINUTE } }],
  ['and there is a member too many', reported(1, [1, 2, 3, 4]), { remove: 2 }, { silent: { 2: 30 * MINUTE } }],
  ['a node is to be emptied (TestReplaceOfflinePeer)', reported(1, [1, 2, 3]), { add: 4, remove: 3 }, { leaving: [3] }],
  ['there is no other node', reported(1, [1, 2, 3]), 'no-place', { nodes: [1, 2, 3], leaving: [3] }],
  ['a learner is left over', reported(1, [1, 2, 3], conf([1, 2, 3], [4])), { add: 4 }],
  ['a joint configuration is left over', reported(1, [1, 2, 3], conf([1, 2, 4], [], [1, 2, 3])), {}],
])('repair: %s', (_what, region, expected, more) => {
  expect(answer('repair', { nodes: FOUR, regions: [region], ...more })).toEqual(expected);
});

/** Nodes 1 and 2 are in one zone, 3 and 4 in one each; 5 has none. */
const ZONES = { rules: { ...only('repair'), zones: [1, 1, 2, 3] }, nodes: [...FOUR, 5] };

test.each<[what: string, region: RegionReport, expected: OperatorGoal | string, more?: Partial<Cluster>]>([
  ['each member has a zone of its own', reported(1, [1, 3, 4]), 'nothing'],
  ['two share a zone, and another is free (move to better location)', reported(1, [1, 2, 3]), { add: 4, remove: 1 }],
  ['the fuller one goes', reported(1, [1, 2, 3]), { add: 4, remove: 2 }, { leads: [0, 3] }],
  ['no zone is free', reported(1, [1, 2, 3]), 'nothing', { silent: { 4: MINUTE } }],
  ['too few: the zone counts before the room', reported(1, [1, 3]), { add: 4 }, { leads: [0, 0, 0, 9] }],
  [
    'too many: one of those that share a zone goes, though others are fuller',
    reported(1, [3, 1, 2, 4]),
    { remove: 1 },
    { leads: [0, 0, 9, 9] },
  ],
  ['a node without a zone counts as being in all', reported(1, [3, 4, 5]), { add: 1, remove: 5 }],
])('repair, with zones: %s', (_what, region, expected, more) => {
  expect(answer('repair', { regions: [region], ...ZONES, ...more })).toEqual(expected);
});

test('balance-region never makes two members share a zone', () => {
  const regions = spread(30).map(({ info }) => reported(info.region, [1, 3, 4]));
  const balanced = (zones: readonly number[]) =>
    answer('balance-region', { nodes: FOUR, regions, rules: { ...only('balance-region'), zones } });
  expect([balanced([]), balanced([1, 2, 2, 3]), balanced([1, 1, 2, 3])]).toEqual([
    { add: 2, remove: 1 },
    { add: 2, remove: 3 },
    { add: 2, remove: 1 },
  ]);
});

test('repair: a node gets fifteen members a minute, and no more', () => {
  const rules = { most: { ...only('repair').most, repair: 64 } };
  const placement = placementOf({ nodes: FOUR, silent: { 2: 30 * MINUTE }, regions: spread(20), rules });
  placement.decide(NOW);
  expect(placement.operators).toHaveLength(15);
  expect(placement.refusals.repair).toEqual({ type: 'per-node', node: 2, most: 15 });
});

const hot = (region: number, on: readonly number[], written: number) => reported(region, on, { written });

test.each<[what: string, regions: readonly RegionReport[], reports: number, expected: OperatorGoal | string]>([
  ['nothing is written', [hot(1, [1, 2, 3], 0)], 3, 'nothing'],
  ['not for long', [hot(1, [1, 2, 3], 9_000), hot(2, [1, 2, 3], 9_000)], 2, 'not-hot-yet'],
  ['two regions of one leader', [hot(1, [1, 2, 3], 9_000), hot(2, [1, 2, 3], 8_000)], 3, { lead: 2 }],
  ['one region makes all the load', [hot(1, [1, 2, 3], 9_000), hot(2, [1, 2, 3], 0)], 3, 'hot-alone'],
  ['the load is even', [hot(1, [1, 2, 3], 9_000), hot(2, [2, 1, 3], 9_000), hot(3, [3, 1, 2], 9_000)], 3, 'nothing'],
])('hot-region: %s', (_what, regions, reports, expected) => {
  const placement = placementOf({ nodes: [1, 2, 3], regions, rules: only('hot-region') });
  for (let more = 1; more < reports; more += 1) for (const region of regions) placement.hearRegion(region, NOW);
  placement.decide(NOW);
  expect(placement.operators[0]?.goal ?? placement.refusals['hot-region']?.type).toEqual(expected);
});

test('hot-region: where leadership cannot spread the load, members move to a node that has none of it, but not the leader', () => {
  const regions = [hot(1, [1, 2, 3], 9_000), hot(2, [2, 1, 3], 9_000), hot(3, [3, 1, 2], 9_000)];
  const moves = (hotMembers: boolean, zones: readonly number[]) => {
    const placement = placementOf({ nodes: FOUR, regions, rules: { ...only('hot-region'), hotMembers, zones } });
    for (const region of [...regions, ...regions]) placement.hearRegion(region, NOW);
    placement.decide(NOW);
    return placement.operators.map(({ region, goal }) => [region, goal]);
  };
  expect([moves(false, []), moves(true, [1, 2, 3, 3])[0], moves(true, [])[0]]).toEqual([
    [],
    [1, { add: 4, remove: 3 }],
    [2, { add: 4, remove: 1 }],
  ]);
});

test('reports that are older than what is known are refused (TestRegionHeartbeat)', () => {
  const placement = placementOf({ nodes: FOUR, regions: [] });
  const info = { region: 1, from: '', to: 'm', epoch: { members: 4, keys: 2 }, members: [] };
  const hear = (more: Partial<typeof info>, term = 6) =>
    placement.hearRegion(reported(1, [1, 2, 3], { info: { ...info, ...more }, term }), NOW);
  expect(hear({})).toBe(true);
  expect(hear({})).toBe(true);
  expect(hear({ epoch: { members: 4, keys: 1 } })).toBe(false);
  expect(hear({ epoch: { members: 3, keys: 2 } })).toBe(false);
  expect(hear({}, 5)).toBe(false);
  // Another region that had these keys before a split, and one that has taken them since.
  expect(hear({ region: 2, from: 'a', to: '', epoch: { members: 9, keys: 1 } })).toBe(false);
  expect(hear({ region: 2, from: 'a', to: '', epoch: { members: 1, keys: 3 } })).toBe(true);
  expect(hear({})).toBe(false);
});

test('a move is one step at a time, asked for again until a report shows it done', () => {
  const placement = placementOf({ nodes: FOUR, leaving: [1], regions: [reported(1, [1, 2, 3])], rules: only('repair') });
  let now = NOW;
  const next = (after = 1_000_000) => {
    now += after;
    for (const node of FOUR) placement.hearNode(node, now);
    return placement.decide(now).map(({ step, leader }) => `${step.name} ${step.node} at ${leader}`);
  };
  const told = (
    members: number,
    leader: number,
    voters: readonly number[],
    learners: readonly number[] = [],
    outgoing: readonly number[] = [],
  ) => {
    const { info } = reported(1, [1, 2, 3]);
    const report = { info: { ...info, epoch: { members, keys: 1 } }, leader, ...conf(voters, learners, outgoing) };
    return (pending: readonly number[] = []) => expect(placement.hearRegion(reported(1, [1], { ...report, pending }), now)).toBe(true);
  };
  expect(next()).toEqual(['learner 4 at 1']);
  expect(next()).toEqual([]);
  expect(next(PD_RULES.repeat)).toEqual(['learner 4 at 1']);
  told(4, 1, [1, 2, 3], [4])([4]);
  expect(next()).toEqual([]);
  expect(placement.operators[0]?.step).toEqual({ name: 'snapshot', node: 4 });
  told(4, 1, [1, 2, 3], [4])();
  expect(next()).toEqual(['transfer 2 at 1']);
  told(4, 2, [1, 2, 3], [4])();
  expect(next()).toEqual(['votes 4 at 2']);
  told(6, 2, [2, 3, 4], [], [1, 2, 3])();
  expect(next()).toEqual(['joint 0 at 2']);
  told(8, 2, [2, 3, 4], [1])();
  expect(next()).toEqual(['remove 1 at 2']);
  told(9, 2, [2, 3, 4])();
  expect(next()).toEqual([]);
  expect(placement.ended.map(({ outcome }) => outcome)).toEqual(['done']);
});

test.each([
  ['somebody else changes the members', 'changed', 1_000_000, { info: { ...reported(1, [1, 2, 3]).info, epoch: { members: 5, keys: 1 } } }],
  ['a step takes longer than a minute', 'timeout', MINUTE + 1, {}],
] as const)('an operator ends when %s', (_what, outcome, after, more) => {
  const placement = placementOf({ nodes: FOUR, leaving: [3], regions: [reported(1, [1, 2, 3])], rules: only('repair') });
  placement.decide(NOW);
  for (const node of FOUR) placement.hearNode(node, NOW + after);
  placement.hearRegion(reported(1, [1, 2, 3], more), NOW + after);
  placement.decide(NOW + after);
  expect(placement.ended).toMatchObject([{ outcome }]);
});
