import { expect, test } from 'vitest';
import type { ClusterSetup, Command, Frame, LocalRun } from '#sim';
import { lastIndexOf } from '#sim';
import { run, until } from '#testkit/sim/run';
import { narrate } from '../step/clauses.testkit.ts';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import { groundsOf } from '../why/grounds.ts';
import type { Difference } from './differences.ts';
import { differenceAt, differenceText } from './differences.ts';

/** An idle cluster of three nodes whose leader is node 1. */
function cluster(setup: Partial<ClusterSetup> = {}): LocalRun {
  const world = run({ voters: 3, jitter: 0, firstTimeouts: [150, 290, 290, 290, 290], ...setup });
  until(world, ({ nodes, flights }) => flights.length === 0 && nodes.every(({ applied }) => applied > 0));
  return world;
}

/** Gives each command, then lets 40 ms pass. */
function play(world: LocalRun, ...commands: readonly Command[]): void {
  for (const command of commands) {
    const end = world.act(command).time + 40_000;
    while ((world.due() ?? end) < end) world.step();
  }
}

interface Found {
  readonly frame: Frame;
  readonly previous: Frame | undefined;
  readonly text: string;
}

/** Every step of the run that shows this difference. Checks the form of its sentence in both languages. */
function found({ frames }: LocalRun, type: Difference['type']): readonly Found[] {
  return frames.flatMap((frame) => {
    const previous = frames[frame.number - 1];
    const difference = differenceAt(frame, previous);
    if (difference?.type !== type) return [];
    const text = differenceText(EN, difference);
    expect(text).toMatch(/^In etcd, [^;]+; in the paper, [^;]+\.$/);
    expect(differenceText(ZH, difference)).toMatch(/^在 etcd 中，.+；在论文中，.+。$/);
    return [{ frame, previous, text }];
  });
}

/** Describes each event, for example `MsgApp 1 > 2` or `command 3`. */
function events(steps: readonly Found[]): readonly string[] {
  return steps.map(({ frame: { event } }) => {
    if (event.type === 'deliver') return `${event.flight.message.type} ${event.flight.message.from} > ${event.node}`;
    return event.type === 'origin' ? '' : `${event.type} ${event.node}`;
  });
}

const put = (node: number): Command => ({ type: 'request', node, op: { type: 'put', key: 'x', value: '1' } });
const partition = (...groups: readonly (readonly number[])[]): Command => ({ type: 'partition', groups });
const campaign = (node: number): Command => ({ type: 'campaign', node });
const citesPaper = ({ frame, previous }: Found): boolean => groundsOf(frame, previous)[0]?.paper !== undefined;

test('a run without faults shows only the no-op and the commit notices, and nothing at heartbeats', () => {
  const world = cluster({ voters: 5, jitter: 6_000 });
  play(world, put(1), put(2), { type: 'request', node: 3, op: { type: 'get', key: 'x' } });
  world.runTo(world.head.number + 200);
  const types = world.frames.flatMap((frame) => differenceAt(frame, world.frames[frame.number - 1])?.type ?? []);
  expect(types).toEqual(['noOp', 'commitNotice', 'commitNotice', 'commitNotice']);
});

test('the no-op entry: when a candidate wins', () => {
  const steps = found(cluster(), 'noOp');
  expect(events(steps)).toEqual(['MsgVoteResp 2 > 1']);
  expect(steps[0]?.frame.nodes[0]?.state).toBe('StateLeader');
});

test('the configuration: when the leader appends and applies a change, not at the followers', () => {
  const world = cluster();
  play(world, {
    type: 'conf-change',
    node: 1,
    changes: [{ type: 'ConfChangeRemoveNode', nodeId: 3 }],
    transition: 'ConfChangeTransitionAuto',
    v1: false,
  });
  play(world, put(1));
  const steps = found(world, 'configuration');
  expect(steps.map(({ frame }) => frame.nodes[0]?.conf.voters)).toEqual([
    [1, 2, 3],
    [1, 2],
  ]);
});

test('the configuration: when a node that holds an unapplied change starts and wins an election', () => {
  const world = cluster();
  const changes = [4, 5].map((nodeId) => ({ type: 'ConfChangeAddNode', nodeId }) as const);
  world.act({ type: 'conf-change', node: 1, changes, transition: 'ConfChangeTransitionJointExplicit', v1: false });
  until(world, ({ nodes }) => nodes.every(({ durable }) => durable.last.index === 2));
  world.act({ type: 'crash', node: 1 });
  world.act(campaign(2));
  until(world, ({ nodes }) => nodes[1]?.state === 'StateLeader');
  expect(events(found(world, 'configuration'))).toEqual(['command 1', 'command 2', 'MsgVoteResp 3 > 2']);
});

/** Node 3 misses that many writes; then node 2 is elected and repairs its log. */
function repair(missed: number): LocalRun {
  const world = cluster({ electionTick: 5_000, firstTimeouts: [5_000, 9_000, 9_000] });
  play(world, partition([1, 2], [3]), ...Array.from({ length: missed }, () => put(1)), partition([1], [2, 3]), campaign(2), put(2), put(2));
  expect(lastIndexOf((world.head.nodes[2] as Frame['nodes'][number]).log)).toBe(missed + 4);
  return world;
}

test('the rejection hint: when nextIndex goes back by more than one', () => {
  const steps = found(repair(3), 'rejectionHint');
  expect(events(steps)).toEqual(['MsgAppResp 3 > 2']);
  expect(steps[0]?.text).toContain('from 5 straight to 2');
  expect(steps.map(({ frame, previous }) => narrate(frame, previous, EN).so).join()).not.toMatch(/decrement/);
  expect(found(repair(1), 'rejectionHint')).toEqual([]);
});

test('pipelining: when an AppendEntries overtakes another, not when a new leader probes', () => {
  const world = cluster();
  world.act(put(1));
  world.act({ type: 'delay', message: world.head.flights.find(({ message }) => message.to === 2)?.id ?? 0, micros: 20_000 });
  play(world, put(1));
  expect(events(found(world, 'pipelining'))).toEqual(['MsgApp 1 > 2']);
  expect(found(world, 'rejectionHint')).toEqual([]);
  expect(found(repair(3), 'pipelining')).toEqual([]);
});

test('the saved commit index: at a restart that begins above 0, which the narration says too', () => {
  const world = cluster();
  play(world, { type: 'crash', node: 3 }, { type: 'restart', node: 3 });
  expect(found(world, 'savedCommit'), 'the commit index had not been synced').toEqual([]);
  play(world, put(1), put(1), { type: 'crash', node: 2 }, { type: 'restart', node: 2 });
  const steps = found(world, 'savedCommit');
  expect(events(steps)).toEqual(['command 2']);
  expect(steps[0]?.text).toContain('restarts with commit index 2;');
  expect(steps.map(({ frame, previous }) => Object.values(narrate(frame, previous, EN)).join(' ')).join()).toContain('commit index 2');
});

test('the heartbeat without a check: once, at a node whose log is behind', () => {
  const world = cluster();
  play(world, { type: 'crash', node: 2 }, { type: 'restart', node: 2 }, put(1), { type: 'crash', node: 3 }, put(1));
  play(world, { type: 'filter', from: 1, to: 3, both: false, drop: ['MsgApp'], hold: [] }, { type: 'restart', node: 3 });
  world.runTo(world.head.number + 100);
  expect(events(found(world, 'heartbeat'))).toEqual(['MsgHeartbeat 1 > 3']);
});

test('the commit notice: when the leader commits, not when followers learn it', () => {
  const world = cluster();
  play(world, put(1));
  const steps = found(world, 'commitNotice');
  expect(steps.map(({ frame, previous }) => [previous?.nodes[0]?.commit, frame.nodes[0]?.commit])).toEqual([
    [0, 1],
    [1, 2],
  ]);
});

test('the stale request: when it gets no reply, which is not attributed to the paper; with PreVote it gets one', () => {
  const staleHeartbeat = (preVote: boolean): LocalRun => {
    const world = cluster({ preVote });
    play(world, partition([1], [2, 3]), campaign(2));
    until(world, ({ nodes }) => nodes[2]?.lead === 2);
    world.act({ type: 'heal', from: 1, to: 3, both: true });
    until(world, ({ event }) => event.type === 'deliver' && event.flight.message.from === 1);
    return world;
  };
  const steps = found(staleHeartbeat(false), 'staleRequest');
  expect(events(steps)).toEqual(['MsgHeartbeat 1 > 3']);
  expect(steps.some(citesPaper)).toBe(false);
  expect(found(staleHeartbeat(true), 'staleRequest')).toEqual([]);
});

test('the known leader: when the paper would grant the vote, not when the candidate’s log is behind', () => {
  const lateCandidate = (blocksEntries: boolean): LocalRun => {
    const world = run({ electionTick: 5_000 });
    until(world, ({ nodes }) => nodes.every(({ health }) => health === 'up'));
    play(world, partition([1, 2, 3], [4], [5]), campaign(1));
    if (blocksEntries) world.act({ type: 'filter', from: 1, to: 4, both: false, drop: ['MsgApp'], hold: [] });
    world.act(partition([1, 2, 3, 4], [5]));
    world.runTo(world.head.number + 60);
    play(world, partition([1, 2, 3], [4, 5]), campaign(5));
    expect(world.frames.some(({ facts }) => facts.some((fact) => fact.type === 'VoteRejected' && fact.reason === 'leader-known'))).toBe(
      true,
    );
    return world;
  };
  const steps = found(lateCandidate(true), 'knownLeader');
  expect(events(steps)).toEqual(['MsgVote 5 > 4']);
  expect(steps.some(citesPaper)).toBe(false);
  expect(found(lateCandidate(false), 'knownLeader')).toEqual([]);
});

test('the timer reset: at a follower that denies a vote in a higher term, not at the leader or at a granted vote', () => {
  const world = cluster();
  play(world, partition([1, 2], [3]), put(1), { type: 'heal-all' });
  const behind = cluster();
  play(behind, partition([1, 2], [3]), put(1));
  behind.act({ type: 'heal-all' });
  play(behind, campaign(3));
  play(world, put(1), campaign(3));
  expect(events(found(behind, 'timerReset'))).toEqual(['MsgVote 3 > 2']);
  expect(world.head.nodes[2]?.state).toBe('StateLeader');
  expect(found(world, 'timerReset')).toEqual([]);
});
