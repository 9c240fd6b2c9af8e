import { expect, test } from 'vitest';
import type { Command } from '../../command.ts';
import type { Frame, NodeView } from '../../frame.ts';
import { LocalRun } from '../../local-run.ts';
import { initialNodeView } from '../../loop/machine.ts';
import { leaderOf } from '../../role.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../../setup.ts';
import { placementFindings } from '../monitor-placement.ts';
import { withRandomFaults } from '../random-faults.testkit.ts';
import { NOW, placementOf, reported } from './placement.testkit.ts';
import { labRules, PD_RULES } from './rules.ts';

/** Six regions on four nodes; an election timeout of 200 ms. */
const SIX: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 4,
  epochs: true,
  placement: true,
  tick: 20_000,
  electionTick: 10,
  heartbeatTick: 5,
  regions: [...'abcdef'].map((from, at) => ({ from, on: [0, 1, 2].map((next) => ((at + next) % 4) + 1) })),
};

function until(run: LocalRun, is: (frame: Frame) => boolean): Frame {
  for (let step = 0; step < 20_000 && !is(run.head); step += 1) run.step();
  return is(run.head) ? run.head : expect.unreachable(JSON.stringify(run.head.placement));
}

function ready(): LocalRun {
  const run = new LocalRun(SIX, 2);
  until(run, (frame) => (frame.regions ?? []).every((own) => leaderOf(own) !== undefined) && isCalm(frame));
  return run;
}

const voters = (frame: Frame) => (frame.regions ?? []).map((own) => leaderOf(own)?.conf.voters ?? []);
const isCalm = ({ placement }: Frame) => placement?.operators.length === 0;
const membersOn = (frame: Frame, node: number) => voters(frame).filter((all) => all.includes(node)).length;
const isWhole = (frame: Frame) => voters(frame).every((all) => all.length === 3);
const violations = ({ regions = [] }: Frame) => regions.flatMap((own) => own.violations);

/** What placement has asked so far, by region. */
function askedIn(run: LocalRun): readonly (readonly [region: number, command: Command['type'], note: string | undefined])[] {
  return run.frames.flatMap(({ regions = [], number }) =>
    regions.flatMap(({ event, number: own }, at) =>
      own === number && event.type === 'command' && event.by !== undefined ? [[at + 1, event.command.type, event.note] as const] : [],
    ),
  );
}

test('a node is gone: placement waits, then gives its regions other members, two at a time; a node that joins gets some of them', () => {
  const run = ready();
  const { down } = labRules(SIX);
  run.act({ type: 'crash', node: 2 });
  const lost = run.head.time;
  const waiting = until(run, ({ placement }) => placement?.refusals.repair?.type === 'not-yet');
  expect(waiting.placement?.refusals.repair).toMatchObject({ node: 2, after: down });
  const begun = until(run, ({ placement }) => placement?.operators.some(({ by }) => by === 'repair') === true);
  expect(begun.time - lost).toBeGreaterThan(down - SIX.tick * SIX.electionTick);
  expect(begun.placement?.refusals.repair).toEqual({ type: 'operators', most: 2 });
  const whole = until(run, (frame) => isWhole(frame) && membersOn(frame, 2) === 0 && isCalm(frame));
  expect([1, 3, 4].map((node) => membersOn(whole, node))).toEqual([6, 6, 6]);
  expect(askedIn(run).filter(([, , note]) => note !== undefined)).toEqual([]);

  run.act({ type: 'add-machine' });
  const even = until(run, (frame) => isWhole(frame) && isCalm(frame) && membersOn(frame, 5) > 2);
  expect(even.placement?.refusals['balance-region']).toMatchObject({ type: 'tolerated', to: 5, tolerated: 2 });
  expect(violations(even)).toEqual([]);
});

test('a node is to be emptied; cut off, placement asks nothing, and late it is as careful', () => {
  const run = ready();
  run.act({ type: 'placement', reach: 'cut', leaving: [3] });
  const before = askedIn(run).length;
  until(run, ({ time }) => time > 2_000_000);
  expect([membersOn(run.head, 3), askedIn(run).length - before]).toEqual([5, 0]);
  run.act({ type: 'placement', reach: 'slow' });
  until(run, (frame) => membersOn(frame, 3) < 5);
  expect(violations(run.head)).toEqual([]);
  run.act({ type: 'placement', reach: 'off' });
  const off = askedIn(run).length;
  run.act({ type: 'crash', node: 1 });
  const end = run.head.time + labRules(SIX).down + 500_000;
  until(run, ({ time }) => time > end);
  expect(askedIn(run)).toHaveLength(off);
});

test('under random faults, with splits and moves by others, what placement does breaks nothing', () => {
  const { run, broken } = withRandomFaults(3, 60, { placement: true });
  expect(broken).toBeUndefined();
  expect(askedIn(run).length).toBeGreaterThan(10);
});

const change = (changes: (Command & { type: 'conf-change' })['changes']): Command => {
  return { type: 'conf-change', node: 1, changes, transition: 'ConfChangeTransitionAuto', v1: false };
};
const LEADER: NodeView = { ...initialNodeView(1), conf: { ...initialNodeView(1).conf, voters: [1, 2, 3] } };

test.each<[what: string, command: Command, silent: readonly number[], regions: readonly number[], broken: number]>([
  ['all is well', change([{ type: 'ConfChangeRemoveNode', nodeId: 2 }]), [2], [1], 0],
  ['the last majority goes', change([{ type: 'ConfChangeRemoveNode', nodeId: 3 }]), [2], [1], 1],
  ['a region has two operators', change([]), [], [1, 1], 1],
  ['a scheduler has too many', change([]), [], [1, 2, 3, 4, 5], 1],
])('what placement must not do is found: %s', (_what, command, silent, regions, broken) => {
  const { machines } = placementOf({ nodes: [1, 2, 3], silent: Object.fromEntries(silent.map((node) => [node, NOW])), regions: [] });
  const one = {
    by: 'balance-leader',
    goal: {},
    reason: { type: 'leaving', node: 1 },
    epoch: 3,
    steps: [],
    step: undefined,
    since: 0,
    asked: 0,
  } as const;
  const operators = regions.map((region) => ({ ...one, region }));
  expect(placementFindings({ operators, machines }, PD_RULES, command, LEADER)).toHaveLength(broken);
});

test('a step that would take the majority is not asked for', () => {
  const half = reported(1, [1, 2, 3], { conf: { voters: [1, 2, 3], votersOutgoing: [], learners: [] } });
  const placement = placementOf({
    nodes: [1, 2, 3, 4],
    leaving: [3],
    silent: { 2: 60_000_000 },
    regions: [half],
    rules: { most: { ...PD_RULES.most, 'balance-leader': 0 } },
  });
  expect(placement.decide(NOW)).toMatchObject([{ step: { name: 'learner', node: 4 } }]);
  // The learner has its snapshot, and is silent since.
  const ready = { ...half, info: { ...half.info, epoch: { members: 4, keys: 1 } }, conf: { ...half.conf, learners: [4] } };
  for (const node of [1, 3]) placement.hearNode(node, NOW + 30_000_000);
  placement.hearRegion(ready, NOW + 30_000_000);
  expect(placement.decide(NOW + 30_000_000)).toEqual([]);
  placement.hearNode(4, NOW + 31_000_000);
  expect(placement.decide(NOW + 31_000_000)).toMatchObject([{ step: { name: 'votes', node: 4 } }]);
});
