/** Situations in which a prediction was false, reduced from the random runs of predictions.test.ts. */

import { describe, expect, test } from 'vitest';
import type { ClusterSetup, Command, Frame, LocalRun } from '#sim';
import { leaderOf } from '#sim';
import { run, until } from '#testkit/sim/run';
import { narrate } from '#testkit/view/step/clauses';
import { badgeText, mayElect, partitionGroups, sideReason } from '#view/network';
import { EN, fetchChinese } from '#view/text';
import { type Question, type WhyNot, whyNot } from '#view/why';
import { Future, runFor, view } from './claim.testkit.ts';
import { quorumClaims } from './quorum-claims.testkit.ts';
import { whyClaims } from './why-claims.testkit.ts';

/** An idle cluster whose leader is node 1. */
function cluster(setup: Partial<ClusterSetup> = {}, ...commands: readonly Command[]): LocalRun {
  const world = run({ firstTimeouts: [150, 290, 290, 290, 290], ...setup });
  until(world, ({ nodes, flights }) => flights.length === 0 && nodes.every(({ applied }) => applied > 0));
  for (const command of commands) world.act(command);
  return world;
}

const put = (node: number): Command => ({ type: 'request', node, op: { type: 'put', key: 'x', value: '1' } });
const get = (node: number): Command => ({ type: 'request', node, op: { type: 'get', key: 'x' } });
const crash = (node: number): Command => ({ type: 'crash', node });
const partition = (...groups: readonly (readonly number[])[]): Command => ({ type: 'partition', groups });
const slowDisk = (node: number, micros: number): Command => ({ type: 'flush-latency', node, micros });
const drop = (from: number, to: number, type: 'MsgApp' | 'MsgAppResp'): Command => ({
  type: 'filter',
  from,
  to,
  both: false,
  drop: [type],
  hold: [],
});
const HEAL: Command = { type: 'heal-all' };

describe('a side of a partition', () => {
  /** The badges with their reasons. Continues the run to check them. */
  function badges(world: LocalRun): readonly string[] {
    const { head, setup } = world;
    const shown = partitionGroups(head, setup).map((side) =>
      [badgeText(EN.network, side).long, sideReason(EN, head, side)].join(' ').trim(),
    );
    expect(quorumClaims(world).filter(({ cameTrue }) => !cameTrue)).toEqual([]);
    return shown;
  }
  const DEAF_LEADER: Command = { type: 'topology', cut: [2, 3, 4, 5].map((id) => [id, 1]) };

  test('never elects while a leader that cannot receive keeps sending heartbeats; with CheckQuorum it does', () => {
    expect(badges(cluster({}, DEAF_LEADER))).toEqual([
      '1 of 5: cannot commit',
      '4 of 5: cannot commit Node 1 cannot commit, and no other node can be elected. Only nodes 2, 3, 4 and 5 reach a majority, but they still hear node 1, and so start no election.',
    ]);
    expect(badges(cluster({ checkQuorum: true }, DEAF_LEADER))[1]).toBe('4 of 5: can elect and commit');
  });

  test.each<Command>([drop(3, 1, 'MsgAppResp'), { type: 'link', from: 3, to: 1, both: false, hold: true }])(
    'cannot commit when a $type command keeps acknowledgements from its leader',
    (fault) => {
      expect(badges(cluster({}, partition([1, 2, 3], [4, 5]), fault))[0]).toMatch(/^3 of 5: cannot commit Node 1 cannot commit/);
    },
  );

  test('is not promised a leader when its disks are slower than the election timeout', () => {
    const world = cluster({}, ...[3, 4, 5].map((id) => slowDisk(id, 400_000)), partition([1, 2], [3, 4, 5]));
    expect(badges(world)[1]).toMatch(/^3 of 5: outcome uncertain Disks or links are too slow/);
  });

  test('is not promised a leader when the only node that reaches a majority has a stale log', () => {
    const world = cluster({}, partition([1, 2, 3, 4], [5]), put(1));
    runFor(world, 60_000);
    world.act(crash(1));
    world.act(partition([2, 5], [3, 5], [4, 5]));
    expect(badges(world)[1]).toMatch(
      /^4 of 5: cannot commit No leader can be elected. Only node 5 reaches a majority, and its log is behind/,
    );
    expect(leaderOf(world.head)).toBeUndefined();
  });

  test('is not said to be unable to commit when a rule is broken', () => {
    const { head, setup } = cluster({}, partition([1, 2], [3, 4, 5]));
    expect(partitionGroups(head, { ...setup, brokenRules: ['M01'] })[0]?.obstacle).toEqual({ type: 'broken-rule', isCertain: false });
  });

  test('names the crashed node that it lacks for a majority, and so does the narration', async () => {
    const commands = [crash(3), partition([1, 2, 3], [4, 5])];
    const world = cluster({}, ...commands);
    const { head, frames } = world;
    expect(narrate(head, frames.at(-2), EN).so).toBe('No side has a majority of running voters. Node 3 is down.');
    expect(narrate(head, frames.at(-2), await fetchChinese()).so).toContain('节点 3 已宕机');
    expect(badges(world)).toEqual(['2 of 5: cannot commit Node 3 is down.', '2 of 5: cannot commit']);
  });

  test('does not blame a crashed node that would not complete a majority', () => {
    const { head, frames } = cluster({}, crash(3), partition([1, 2], [3, 4], [5]));
    expect(narrate(head, frames.at(-2), EN).so).toBe('No side has a majority.');
  });

  test('a candidate can still win with the votes of nodes that have crashed since', () => {
    const world = run({ voters: 3, firstTimeouts: [150, 290, 290] });
    until(world, ({ flights }) => flights.some(({ message }) => message.type === 'MsgVoteResp'));
    for (const id of [2, 3]) world.act(crash(id));
    expect(mayElect(world.head, world.setup)).toBe(true);
    until(world, (frame) => leaderOf(frame) !== undefined);
  });
});

describe('a why-not answer', () => {
  /** The answer at the newest frame. Continues the run to check all answers at that frame. */
  function ask(world: LocalRun, question: Question = { type: 'not-served', call: world.head.calls.at(-1)?.call ?? 0 }): WhyNot {
    const frame = world.head;
    const answer = whyNot(question, { frame, frameAt: (number) => world.frames[number] as Frame, setup: world.setup, text: EN });
    runFor(world, 2_000_000);
    expect(whyClaims(new Future(world, frame)).filter(({ cameTrue }) => !cameTrue)).toEqual([]);
    return answer;
  }
  const delivery = (type: string) => (frame: Frame) => frame.event.type === 'deliver' && frame.event.flight.message.type === type;

  test('a confirmed read waits for the disk of the node that serves it', () => {
    const world = cluster({ voters: 3 }, slowDisk(1, 100_000), get(1), put(1), get(1));
    until(world, delivery('MsgHeartbeatResp'));
    expect(ask(world, { type: 'not-served', call: 1 }).answer).toMatch(
      /^The read is confirmed, but node 1 must first finish writing to disk/,
    );
  });

  test('a disk write is given no end time during a pause, and no negative one after it', () => {
    const paused = (): LocalRun => {
      const world = cluster({ voters: 3 }, slowDisk(1, 100_000), get(1), put(1));
      until(world, delivery('MsgHeartbeatResp'));
      world.act({ type: 'pause', node: 1 });
      return world;
    };
    expect(JSON.stringify(ask(paused(), { type: 'not-served', call: 1 }))).not.toContain('ends in');
    const resumed = paused();
    runFor(resumed, 140_000);
    resumed.act({ type: 'resume', node: 1 });
    expect(ask(resumed, { type: 'not-served', call: 1 }).answer).toMatch(/ends in 0 ms\.$/);
    const voter = cluster({ voters: 3 }, { type: 'campaign', node: 2 }, { type: 'pause', node: 2 });
    runFor(voter, 40_000);
    voter.act({ type: 'resume', node: 2 });
    expect(ask(voter, { type: 'not-voting', node: 3, candidate: 2 }).answer).toMatch(/ends in 0 ms\.$/);
  });

  test('a read is lost with the crash of its node, even if the read index arrives after the restart', () => {
    const world = cluster({}, get(2), crash(2), { type: 'restart', node: 2 });
    until(world, delivery('MsgReadIndexResp'));
    expect(ask(world).reason).toBe('forgotten');
  });

  test('a read that reaches a former leader is forwarded, not lost', () => {
    const world = cluster({}, get(3));
    const message = world.head.flights.at(-1)?.id ?? 0;
    world.act({ type: 'hold', message });
    world.act({ type: 'campaign', node: 2 });
    until(world, (frame) => view(frame, 1).lead === 2 && view(frame, 1).flushDue === 0);
    world.act({ type: 'deliver', message });
    until(world, delivery('MsgReadIndex'));
    expect(ask(world).reason).toBe('on-its-way');
    expect(world.head.calls[0]?.status).toBe('answered');
  });

  test('a read that waits for the first commit of a term is kept when the leader steps down', () => {
    const world = cluster({ checkQuorum: true }, { type: 'transfer-leader', node: 1, to: 2 });
    until(world, (frame) => view(frame, 2).state === 'StateLeader');
    world.act(partition([2], [1, 3, 4, 5]));
    world.act(get(2));
    until(world, (frame) => view(frame, 2).state !== 'StateLeader');
    expect(ask(world).reason).toBe('parked');
  });

  test('a node that catches up through a snapshot does not respond to a write', () => {
    const world = cluster({ snapshotEvery: 2, catchUpEntries: 0 }, drop(1, 2, 'MsgApp'), put(1), put(1));
    runFor(world, 40_000);
    world.act(put(2));
    runFor(world, 100_000);
    world.act({ type: 'snapshot', node: 1 });
    world.act({ type: 'filter', from: 1, to: 2, both: false, drop: [], hold: [] });
    until(world, ({ facts }) => facts.some(({ type }) => type === 'SnapshotInstalled'));
    expect(ask(world).reason).toBe('in-snapshot');
  });

  test('a write that is applied after the client has timed out is not blamed on a snapshot', () => {
    const world = cluster({ callTimeout: 5_000 }, put(1));
    runFor(world, 100_000);
    expect(ask(world).reason).toBe('too-late');
  });

  test('a message to a crashed node does not arrive', () => {
    const { answer } = ask(cluster({}, get(2), crash(1)));
    expect(answer).toBe('ReadIndex from node 2 is in flight, but its receiver is not running. Node 1 is down.');
  });

  test('an overwritten entry is not called committed once its index is in a snapshot', () => {
    const world = cluster({ voters: 3, snapshotEvery: 1, catchUpEntries: 0 }, partition([1], [2, 3]), put(1), {
      type: 'campaign',
      node: 2,
    });
    until(world, (frame) => view(frame, 2).commit === 2);
    world.act(put(2));
    until(world, (frame) => view(frame, 3).log.snapshot.index === 3);
    expect(ask(world, { type: 'not-committed', node: 1, index: 2, term: 1 }).reason).toBe('superseded');
  });

  test('an entry stays committed when the only node that knew it crashes', () => {
    const world = cluster({}, put(1));
    until(world, (frame) => view(frame, 1).commit === 2);
    world.act(partition([1], [2, 3, 4, 5]));
    world.act(crash(1));
    world.act(HEAL);
    expect(ask(world, { type: 'not-committed', node: 2, index: 2, term: 1 }).reason).toBe('commit-forgotten');
  });

  test('a pre-vote is not called a vote', () => {
    const world = run({ preVote: true, firstTimeouts: [150, 290, 290, 290, 290] });
    const { nodes } = until(world, (frame) => view(frame, 1).state === 'StateCandidate');
    const node = world.frames.flatMap(({ facts }) => facts.filter((fact) => fact.type === 'VoteCast'))[0]?.node ?? 0;
    expect(nodes[node - 1]?.vote).toBe(0);
    expect(ask(world, { type: 'not-voting', node, candidate: 1 }).reason).toBe('writing');
  });

  test('the time that a node was paused does not count toward its election timeout', () => {
    const world = cluster({}, { type: 'pause', node: 2 }, partition([2], [1, 3, 4, 5]));
    runFor(world, 400_000);
    world.act({ type: 'resume', node: 2 });
    expect(ask(world, { type: 'not-leader', node: 2 }).answer).toMatch(/would elapse in \d{3}/);
  });

  test('entries that wait for the leader’s disk are not called sent', () => {
    const world = cluster({}, slowDisk(1, 30_000), put(1), put(1));
    expect(ask(world, { type: 'not-sending', node: 1, to: 2 }).reason).toBe('disk');
  });
});
