/** Tests the handling of timers, messages and disk work while a node is paused or down. */
import { describe, expect, test } from 'vitest';
import { allAgree, type Cluster, cluster, hasLeader } from '../cluster.testkit.ts';
import type { Frame } from '../frame.ts';
import { LocalRun } from '../local-run.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';

/** Three idle nodes. Without jitter, a message takes exactly 8 ms. */
function idle(setup: Partial<ClusterSetup> = {}) {
  const c = cluster({ voters: 3, jitter: 0, flushJitter: 0, ...setup }).until(hasLeader);
  c.until((frame) => allAgree(frame) && frame.flights.length === 0);
  return { c, leader: c.leader(), follower: c.follower(1) };
}

const since = (c: Cluster, frame: Frame) => c.run.frames.slice(frame.number + 1);
const eventsAt = (frames: readonly Frame[], node: number) => frames.filter(({ event }) => 'node' in event && event.node === node);
const flightsTo = (c: Cluster, node: number, status: string) => c.frame.flights.filter((f) => f.message.to === node && f.status === status);

/** A lost message fades within 3 ms, so a command without effect makes a frame in which to see it. */
function justAfterArrival(c: Cluster, id: number, due: number) {
  while (c.run.act({ type: 'hold-all', on: false }, due + 1).time <= due) c.run.step();
  return c.frame.flights.find((flight) => flight.id === id);
}

/** The time of the first election of a single node whose timeout is 200 ticks, with a pause in between. */
function firstElection(pause?: readonly [number, number]): number {
  const c = cluster({ voters: 1, firstTimeouts: [200] }).until((frame) => frame.nodes[0]?.health === 'up');
  if (pause !== undefined) {
    c.run.act({ type: 'pause', node: 1 }, pause[0]);
    expect(c.run.step()).toBeUndefined();
    c.run.act({ type: 'resume', node: 1 }, pause[1]);
  }
  return c.until((frame) => frame.nodes[0]?.term === 1).frame.time;
}

describe('pausing', () => {
  test('a pause delays the election timer by its length', () => {
    expect(firstElection([50_000, 80_000]) - firstElection()).toBe(30_000);
    expect(firstElection([50_000, 950_000]) - firstElection()).toBe(900_000);
  });

  test('a node without a timer has none after a pause', () => {
    const { c } = idle({ learners: 1 });
    c.act({ type: 'pause', node: 4 }).pass(400_000);
    const resumed = c.act({ type: 'resume', node: 4 }).frame;
    c.pass(400_000);
    expect(eventsAt(since(c, resumed), 4).filter(({ event }) => event.type === 'timer')).toEqual([]);
  });

  test('a paused follower handles nothing, then handles what waited in order and at once', () => {
    const { c, follower } = idle();
    const paused = c.act({ type: 'pause', node: follower }).frame;
    c.pass(400_000);
    expect(eventsAt(since(c, paused), follower)).toEqual([]);
    const waiting = flightsTo(c, follower, 'waiting').map(({ id }) => id);
    expect(waiting.length).toBeGreaterThan(5);
    const resumed = c.act({ type: 'resume', node: follower }).frame;
    c.pass(1);
    const handled = eventsAt(since(c, resumed), follower).filter(({ time }) => time === resumed.time);
    expect(handled.map(({ event }) => event.flight.id)).toEqual(waiting);
    expect(c.node(follower)).toMatchObject({ paused: false, term: paused.nodes[0]?.term, state: 'StateFollower' });
  });

  test('a waiting message that was dropped is not delivered after the pause, and none is delivered twice', () => {
    const { c, follower } = idle();
    c.act({ type: 'pause', node: follower }).until(() => flightsTo(c, follower, 'waiting').length === 2);
    const [dropped, kept] = flightsTo(c, follower, 'waiting').map(({ id }) => id);
    const start = c.act({ type: 'drop', message: dropped }).frame;
    c.pass(20_000).act({ type: 'resume', node: follower }).pass(20_000);
    c.act({ type: 'pause', node: follower }).act({ type: 'resume', node: follower }).pass(1);
    const delivered = since(c, start).flatMap(({ event }) => (event.type === 'deliver' ? [event.flight.id] : []));
    expect(delivered.filter((id) => id === dropped || id === kept)).toEqual([kept]);
  });

  test('a flush that ends during a pause is reported once, when the node resumes', () => {
    const { c, leader } = idle();
    c.put(leader, 'x', '1');
    const paused = c.act({ type: 'pause', node: leader }).frame;
    c.pass(20_000);
    const resumed = c.act({ type: 'resume', node: leader }).frame;
    expect(c.run.step()).toMatchObject({ time: resumed.time, event: { type: 'stored', node: leader } });
    c.act({ type: 'pause', node: leader }).act({ type: 'resume', node: leader }).pass(1);
    const id = c.run.frames[resumed.number + 1]?.event.id;
    expect(eventsAt(since(c, paused), leader).filter(({ event }) => event.type === 'stored' && event.id === id)).toHaveLength(1);
  });

  test('a message reaches a paused node before a command that is given later', () => {
    const { c, leader, follower } = idle();
    c.act({ type: 'pause', node: c.follower(2) }).until(() => flightsTo(c, follower, 'flying').length > 0);
    const [{ id, due }] = flightsTo(c, follower, 'flying');
    c.act({ type: 'pause', node: follower });
    const statusAt = (time: number) => {
      c.run.act({ type: 'mute-feedback', node: leader, on: false }, time);
      return c.frame.flights.find((flight) => flight.id === id)?.status;
    };
    expect([statusAt(due), statusAt(due + 1)]).toEqual(['flying', 'waiting']);
  });

  test('commands that a node cannot take have no effect and say why', () => {
    const { c, leader, follower } = idle();
    const note = (command) => c.act(command).frame.event.note;
    c.act({ type: 'pause', node: leader }).act({ type: 'crash', node: follower });
    expect(note({ type: 'campaign', node: leader })).toBe('node-is-paused');
    expect(note({ type: 'restart', node: leader })).toBe('node-is-up');
    expect(note({ type: 'pause', node: follower })).toBe('node-is-down');
    expect(c.node(follower).paused).toBe(false);
    c.act({ type: 'lose-disk', node: follower });
    expect(note({ type: 'restart', node: follower })).toBe('disk-is-lost');
  });
});

describe('crashing', () => {
  test('a message to a node that is down is lost when it arrives', () => {
    const { c, follower } = idle();
    c.act({ type: 'crash', node: follower }).until(() => flightsTo(c, follower, 'flying').length > 0);
    const [{ id, due }] = flightsTo(c, follower, 'flying');
    expect(justAfterArrival(c, id, due)).toMatchObject({ status: 'lost', lostBy: 'down' });
  });

  test('crashing a paused node loses what waited for it, and it restarts unpaused', () => {
    const { c, leader, follower } = idle();
    c.put(leader, 'x', '1');
    c.until(() => c.node(follower).flushDue > 0).act({ type: 'pause', node: follower });
    c.until(() => flightsTo(c, follower, 'waiting').length > 0);
    const waiting = flightsTo(c, follower, 'waiting').map(({ id }) => id);
    c.act({ type: 'crash', node: follower });
    expect(flightsTo(c, follower, 'lost').map(({ id, lostBy }) => [id, lostBy])).toEqual(waiting.map((id) => [id, 'down']));
    expect(c.node(follower)).toMatchObject({ paused: false, flushDue: 0 });
    const restarted = c.act({ type: 'restart', node: follower }).frame;
    c.act({ type: 'pause', node: follower }).act({ type: 'resume', node: follower }).pass(1);
    expect(since(c, restarted).filter(({ event, time }) => event.type !== 'command' && time === restarted.time)).toEqual([]);
    c.until(allAgree);
  });

  test('a flush of the crashed process neither completes nor delays the next process', () => {
    const { c, leader } = idle({ flushLatency: 20_000 });
    const call = c.put(leader, 'x', '1');
    const { flushDue } = c.node(leader);
    c.act({ type: 'crash', node: leader });
    expect(c.result(call)).toBe('unknown');
    c.act({ type: 'restart', node: leader }).act({ type: 'flush-latency', node: leader, micros: 30_000 });
    const start = c.act({ type: 'campaign', node: leader }).frame;
    expect(c.node(leader).flushDue).toBe(start.time + 30_000);
    c.until((frame) => frame.time > flushDue);
    expect(eventsAt(since(c, start), leader).filter(({ event, time }) => event.type === 'stored' && time === flushDue)).toEqual([]);
  });

  test('a restarted node draws a new timeout and counts from its restart', () => {
    const c = cluster({ voters: 1, firstTimeouts: [200] }).until((frame) => frame.nodes[0]?.health === 'up');
    expect(c.node(1).electionTimeout).toBe(200);
    c.act({ type: 'crash', node: 1 });
    c.run.act({ type: 'restart', node: 1 }, 5_000_000);
    const { electionTimeout } = c.node(1);
    expect(electionTimeout).not.toBe(200);
    const waited = c.until((frame) => frame.nodes[0]?.term === 1).frame.time - 5_000_000;
    expect(Math.ceil(waited / 1_000)).toBe(electionTimeout);
  });

  test('a failed flush stops the node once; after a restart its disk works', () => {
    const { c, leader, follower } = idle();
    c.act({ type: 'fail-flush', node: follower }).put(leader, 'x', '1');
    expect(c.act({ type: 'campaign', node: follower }).node(follower).faults.failNextFlush).toBe(true);
    c.until(() => c.node(follower).health === 'stopped');
    expect(c.node(follower).faults.failNextFlush).toBe(false);
    c.act({ type: 'restart', node: follower }).until(hasLeader).until(allAgree);
    expect(c.node(follower).health).toBe('up');
  });

  test('applying an entry does not use up a pending flush failure', () => {
    const { c, leader } = idle({ asyncStorageWrites: true, applyLatency: 20_000, flushLatency: 100 });
    c.put(leader, 'x', '1');
    c.until(() => c.node(leader).commit === 2).pass(1_000);
    c.act({ type: 'fail-flush', node: leader }).until(() => c.node(leader).applied === 2);
    expect(c.node(leader)).toMatchObject({ health: 'up', faults: { failNextFlush: true } });
  });

  test('a change to the disk of a running node does not swallow its ticks, and a disk without a limit gets none', () => {
    const c = cluster({ voters: 1, firstTimeouts: [200] }).until((frame) => frame.nodes[0]?.health === 'up');
    c.run.act({ type: 'disk-capacity', node: 1, bytes: 100_000 }, 150_000);
    expect(c.until((frame) => frame.nodes[0]?.term === 1).frame.time).toBe(firstElection());
    expect(c.run.journals.get(1)?.[0]).not.toHaveProperty('capacity');
  });

  test('a disk that was full before a restart is still full', () => {
    const { c, follower } = idle();
    c.act({ type: 'crash', node: follower }).act({ type: 'disk-capacity', node: follower, bytes: 1 });
    c.act({ type: 'restart', node: follower });
    for (let i = 0; i < 80 && c.node(follower).health === 'up'; i++) c.pass(20_000).put(c.leader(), 'k', 'v'.repeat(60));
    expect(c.node(follower).health).toBe('stopped');
  });

  test('a run without monitors makes the same frames across a crash', () => {
    const hashes = [true, false].map((watched) => {
      const run = new LocalRun(DEFAULT_SETUP, 1, { watched });
      run.runTo(40);
      run.act({ type: 'crash', node: 1 });
      run.runTo(80);
      return run.head.hash;
    });
    expect(hashes[1]).toBe(hashes[0]);
  });

  test('messages to a member without a machine are lost', () => {
    const { c, leader } = idle();
    c.change(leader, { type: 'ConfChangeAddLearnerNode', nodeId: 4 }).until(() => flightsTo(c, 4, 'flying').length > 0);
    const [{ id, due }] = flightsTo(c, 4, 'flying');
    expect(justAfterArrival(c, id, due)).toMatchObject({ status: 'lost', lostBy: 'down' });
  });
});

describe('the result of sending a snapshot', () => {
  function snapshotInFlight(latency = 8_000) {
    const { c, leader, follower } = idle({ catchUpEntries: 0, latency });
    c.act({ type: 'crash', node: follower }).put(leader, 'x', '1');
    c.until(allAgree).act({ type: 'snapshot', node: leader }).act({ type: 'restart', node: follower });
    c.until(() => c.inFlight('MsgSnap').length > 0);
    const start = c.frame;
    const reports = () => since(c, start).flatMap(({ event, time }) => (event.type === 'feedback' ? [{ ...event, time }] : []));
    return { c, leader, follower, reports, due: c.inFlight('MsgSnap')[0].due };
  }

  test('reaches the leader one latency after the delivery', () => {
    const { c, leader, follower, reports, due } = snapshotInFlight();
    c.pass(40_000);
    expect(reports()).toEqual([{ type: 'feedback', node: leader, peer: follower, ok: true, time: due + 8_000 }]);
  });

  test.each([false, true])('waits for a paused leader, unless reports are muted (%s)', (on) => {
    const { c, leader, reports } = snapshotInFlight();
    c.act({ type: 'mute-feedback', node: leader, on }).act({ type: 'pause', node: leader }).pass(40_000);
    expect(reports()).toEqual([]);
    c.act({ type: 'mute-feedback', node: leader, on: false }).act({ type: 'resume', node: leader }).pass(1);
    expect(reports()).toHaveLength(on ? 0 : 1);
  });

  test('reaches a leader whose reports were muted only before it was due', () => {
    const { c, leader, reports, due } = snapshotInFlight();
    c.act({ type: 'mute-feedback', node: leader, on: true });
    c.until(({ time }) => time > due && (c.run.due() ?? 0) > due + 8_000);
    c.act({ type: 'mute-feedback', node: leader, on: false }).pass(40_000);
    expect(reports()).toHaveLength(1);
  });

  test('is a failure if the follower is down, also when a command is given while that is still pending', () => {
    const { c, leader, follower, reports, due } = snapshotInFlight(2_000);
    c.act({ type: 'crash', node: follower }).act({ type: 'crash', node: c.others(leader, follower)[0] });
    c.run.act({ type: 'hold-all', on: false }, due + 20_000);
    expect(c.frame.time).toBe(due + 20_000);
    c.pass(1);
    expect(reports()).toMatchObject([{ peer: follower, ok: false }]);
  });

  test('muting reports does not drop the messages that wait for a paused leader', () => {
    const { c, leader } = snapshotInFlight();
    c.act({ type: 'mute-feedback', node: leader, on: true }).act({ type: 'pause', node: leader }).pass(40_000);
    expect(flightsTo(c, leader, 'waiting').map(({ message }) => message.type)).toContain('MsgAppResp');
  });

  test('never reaches a leader whose reports are muted', () => {
    const { c, leader, reports } = snapshotInFlight();
    c.act({ type: 'mute-feedback', node: leader, on: true }).pass(40_000);
    expect(reports()).toEqual([]);
  });
});
