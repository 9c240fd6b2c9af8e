import { expect, test } from 'vitest';
import type { RegionInfo } from '#node';
import type { ConfChangeSingle } from '#raft';
import type { Command } from '../command.ts';
import type { NodeView } from '../frame.ts';
import { initialNodeView } from '../loop/machine.ts';
import { DEFAULT_SETUP } from '../setup.ts';
import { hasGap, KeyRangeMonitor } from './monitor-key-ranges.ts';
import { placementFindings } from './monitor-placement.ts';
import type { Operator } from './placement/operator.ts';
import { labRules, type Scheduler } from './placement/rules.ts';
import { withRandomFaults } from './random-faults.testkit.ts';

/** More: `npm run regions-chaos`, five million events of which are a test (tests/campaigns/campaign.testkit.ts). */
test('a member that a split has just made acknowledges nothing that is not on its slow disk', () => {
  expect(withRandomFaults(208, 120, { flushLatency: 15_000 }).broken).toBeUndefined();
});

const INFO: RegionInfo = { region: 1, from: 'a', to: 'm', epoch: { members: 3, keys: 2 }, members: [[1, 0]] };

function knowing(info: RegionInfo, pairs: readonly string[] = []): NodeView {
  const member = { info, life: 0, isGone: false };
  return { ...initialNodeView(1), health: 'up', incarnation: 1, member, pairs: new Map(pairs.map((key) => [key, '1'])) };
}

test.each<[what: string, before: NodeView, after: NodeView, others: readonly RegionInfo[], broken: readonly string[]]>([
  ['all is well', knowing(INFO), knowing({ ...INFO, epoch: { members: 4, keys: 2 } }), [{ ...INFO, region: 2, from: 'm', to: '' }], []],
  ['a key outside the borders', knowing(INFO), knowing(INFO, ['b', 'm']), [], ['one-owner']],
  ['two regions with one key', knowing(INFO), knowing(INFO), [{ ...INFO, region: 2, from: 'l', to: '' }], ['one-owner']],
  ['an epoch that falls', knowing(INFO), knowing({ ...INFO, epoch: { members: 3, keys: 1 } }), [], ['epochs-ordered']],
  ['one epoch for two regions', knowing(INFO), knowing({ ...INFO, to: 'k' }), [], ['epochs-ordered']],
])('%s', (_what, before, after, others, broken) => {
  const borders = new KeyRangeMonitor();
  borders.check(undefined, before, []);
  expect(borders.check(before, after, others).map(({ property }) => property)).toEqual(broken);
});

const heard = [1, 2, 3, 4].map((node) => ({ node, heard: node === 3 ? 0 : 60_000_000, isLeaving: false }));
const operator = (region: number, by: Scheduler = 'repair'): Operator => {
  const reason = { type: 'leaving', node: 1 } as const;
  return { region, by, goal: {}, reason, epoch: 3, steps: [], step: undefined, since: 0, asked: 0 };
};
const change = (type: ConfChangeSingle['type'], nodeId: number): Command => ({
  type: 'conf-change',
  node: 1,
  changes: [{ type, nodeId }],
  transition: 'ConfChangeTransitionAuto',
  v1: false,
});

test.each<[what: string, operators: readonly Operator[], command: Command, isFound: boolean]>([
  ['a member more', [operator(1)], change('ConfChangeAddNode', 4), false],
  ['the silent member goes', [operator(1)], change('ConfChangeRemoveNode', 3), false],
  ['one of the two that are heard goes', [operator(1)], change('ConfChangeRemoveNode', 2), true],
  ['two operators for a region', [operator(1), operator(1, 'hot-region')], change('ConfChangeAddNode', 4), true],
  ['more operators than allowed', [operator(1, 'hot-region'), operator(2, 'hot-region')], change('ConfChangeAddNode', 4), true],
])('a step of placement: %s', (_what, operators, command, isFound) => {
  const conf = { ...initialNodeView(1).conf, voters: [1, 2, 3] };
  const found = placementFindings({ operators, machines: heard }, labRules(DEFAULT_SETUP), command, { ...initialNodeView(1), conf });
  expect(found.map(({ property }) => property)).toEqual(isFound ? ['careful-placement'] : []);
});

test('keys that no region has are noticed, wherever they are', () => {
  const region = (from: string, to: string) => ({ ...INFO, from, to });
  expect([
    hasGap([region('', 'g'), region('g', '')]),
    hasGap([region('f', ''), region('', 'g')]),
    hasGap([region('a', '')]),
    hasGap([region('', 'g'), region('h', '')]),
    hasGap([region('', 'g')]),
    hasGap([]),
  ]).toEqual([false, false, true, true, true, true]);
});
