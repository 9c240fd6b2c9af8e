/** Tests the effects of commands on links and on the messages in flight. */
import { describe, expect, test } from 'vitest';
import { type MessageType, message } from '#raft';
import type { Command } from '../command.ts';
import { BYTES, Cost } from '../cost.ts';
import { EventQueue } from '../loop/event-queue.ts';
import { finishManualCommand, settledRun } from '../run.testkit.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';
import { STREAM, stream } from '../streams.ts';
import { type Pipes, RegionNetwork } from '../variants/region-network.ts';
import { applyToMessage } from './message-commands.ts';
import { Network } from './network.ts';

const LATENCY = 8_000;

/** Three machines on links without jitter, so that every time is exact. */
function network(options: Partial<ClusterSetup> = {}, pipes?: Pipes) {
  const setup = { ...DEFAULT_SETUP, voters: 3, latency: LATENCY, jitter: 0, ...options };
  const queue = new EventQueue();
  const net = pipes ? new RegionNetwork(setup, 1, queue, pipes) : new Network(setup, 1, queue);
  let machines = 3;
  return {
    net,
    act: (command: Command, now = 0) =>
      'message' in command ? applyToMessage(command, net, now, 7) : net.changeLinks(command, machines, now),
    join: () => net.changeLinks({ type: 'add-machine' }, ++machines, 0),
    send(from: number, to: number, now = 0, type: MessageType = 'MsgApp', fields = {}) {
      net.send(message(type, { from, to, ...fields }), now, 5);
      return net.share().at(-1)?.id ?? 0;
    },
    ways: (has: (link) => boolean = () => true) => net.changedLinks.filter(has).map(({ from, to }) => `${from}>${to}`),
    /** Empties the queue and returns what it held of one type. */
    queued(type: string) {
      const items = [];
      for (let item = queue.pop(); item !== undefined; item = queue.pop())
        if (item.due.type === type) items.push({ time: item.time, node: item.node, ...item.due });
      return items;
    },
  };
}

describe('cutting', () => {
  test('a one-way cut loses the flying and held messages of that direction only', () => {
    const { net, act, send } = network();
    const [flying, held, waiting, back, other] = [send(1, 2), send(1, 2), send(1, 2), send(2, 1), send(1, 3)];
    act({ type: 'hold', message: held });
    net.wait(net.find(waiting));
    act({ type: 'cut', from: 1, to: 2, both: false }, 100);
    for (const id of [flying, held]) expect(net.find(id)).toMatchObject({ status: 'lost', lostBy: 'cut', due: 3_100 });
    expect([waiting, back, other].map((id) => net.find(id)?.status)).toEqual(['waiting', 'flying', 'flying']);
    expect(net.find(send(1, 2, 200))).toMatchObject({ status: 'lost', lostBy: 'cut', due: 200 + LATENCY / 2 });
  });

  test('a link that is cut again keeps a message that was put back on its way', () => {
    const { net, act, send } = network();
    const id = send(1, 2);
    act({ type: 'cut', from: 1, to: 2, both: false });
    net.schedule(net.find(id), 500);
    act({ type: 'cut', from: 1, to: 2, both: false });
    expect(net.find(id)?.status).toBe('flying');
  });

  test('healing opens the named directions, and a healed link is no longer listed', () => {
    const { net, act, send, ways } = network();
    act({ type: 'cut', from: 1, to: 2, both: true });
    expect(ways()).toEqual(['1>2', '2>1']);
    act({ type: 'heal', from: 2, to: 1, both: false });
    expect(ways()).toEqual(['1>2']);
    expect([net.on(1, 2).cut, net.on(2, 1).cut]).toEqual([true, false]);
    expect(net.find(send(2, 1))).toMatchObject({ status: 'flying', due: LATENCY });
  });

  test('a partition cuts between groups, heals within them and isolates unnamed nodes', () => {
    const { act, ways } = network();
    act({ type: 'partition', groups: [[1], [2, 3]] });
    expect(ways()).toEqual(['1>2', '1>3', '2>1', '3>1']);
    act({ type: 'partition', groups: [[1, 2]] });
    expect(ways()).toEqual(['1>3', '2>3', '3>1', '3>2']);
    act({
      type: 'partition',
      groups: [
        [1, 2],
        [2, 3],
      ],
    });
    expect(ways()).toEqual(['1>3', '3>1']);
  });

  test('a topology cuts exactly its directions and keeps other settings', () => {
    const { net, act, ways } = network();
    act({ type: 'link', from: 1, to: 2, both: false, latency: 50 });
    act({ type: 'cut', from: 1, to: 2, both: true });
    act({ type: 'topology', cut: [[3, 1]] });
    expect(ways((link) => link.cut)).toEqual(['3>1']);
    expect(net.on(1, 2).latency).toBe(50);
  });

  test('a change costs work only for the directions that differ', () => {
    const { net, act, send } = network();
    act({ type: 'partition', groups: [[1], [2, 3]] });
    act({ type: 'hold-all', on: true });
    const before = { ...net.cost };
    act({ type: 'partition', groups: [[1], [2, 3]] });
    act({ type: 'hold-all', on: true });
    expect({ ...net.cost }).toEqual(before);
    send(2, 3);
    const { touched, kept } = net.cost;
    act({ type: 'link', from: 1, to: 2, both: true, latency: 5 });
    // Two directions and one message were looked at; two link views and a list of six were kept.
    expect([net.cost.touched - touched, net.cost.kept - kept]).toEqual([3, 2 * BYTES.link + 6 * BYTES.reference]);
    const beforeHealing = net.cost.touched;
    act({ type: 'partition', groups: [[1, 2, 3]] });
    expect(net.cost.touched - beforeHealing).toBe(4 + 1);
  });

  test('commands for machines leave the links alone', () => {
    expect(settledRun().world.act({ type: 'campaign', node: 1 }).links).toEqual([]);
  });
});

describe('link settings', () => {
  test('a change sets only what it names, and applies to a link that is in use', () => {
    const { net, act, send } = network();
    const early = send(1, 2);
    act({ type: 'link', from: 1, to: 2, both: false, latency: 20_000 });
    act({ type: 'link', from: 1, to: 2, both: false, reorder: true });
    expect(net.on(1, 2)).toMatchObject({ latency: 20_000, reorder: true, jitter: 0, loss: 0 });
    expect([early, send(1, 2, 10), send(2, 1, 10)].map((id) => net.find(id)?.due)).toEqual([LATENCY, 20_010, LATENCY + 10]);
  });

  test.each([
    [false, LATENCY],
    [true, 100],
  ])('with reorder %s, a message on a link that became faster arrives at %i', (reorder, due) => {
    const { net, act, send } = network();
    send(1, 2);
    act({ type: 'link', from: 1, to: 2, both: false, latency: 100, reorder });
    expect(net.find(send(1, 2))?.due).toBe(due);
  });

  test('jitter adds every delay from 0 to its value', () => {
    const { net, send } = network({ jitter: 2, reorder: true });
    const delays = Array.from({ length: 60 }, () => (net.find(send(1, 2))?.due ?? 0) - LATENCY);
    expect([...new Set(delays)].sort()).toEqual([0, 1, 2]);
  });

  test('a link without jitter draws no delay, so adding jitter later starts its stream', () => {
    const { net, act, send } = network();
    send(1, 2);
    act({ type: 'link', from: 1, to: 2, both: false, jitter: 5_000 });
    expect(net.find(send(1, 2))?.due).toBe(LATENCY + stream(1, STREAM.delay, 1, 2).below(5_001));
  });

  test.each([
    ['loss', STREAM.loss, (flight) => flight.lostBy === 'chance'],
    ['duplicate', STREAM.duplicate, (flight) => flight.copyOf > 0],
  ])('%s is per mille, drawn from the stream of the link only while it is set', (setting, purpose, isHit) => {
    const first = stream(1, purpose, 1, 2).below(1_000);
    const hits = [first, first + 1].map((perMille) => {
      const { net, act, send } = network();
      for (let i = 0; i < 7; i++) send(1, 2);
      act({ type: 'link', from: 1, to: 2, both: false, [setting]: perMille });
      send(1, 2);
      return net.share().filter(isHit).length;
    });
    expect(hits).toEqual([0, 1]);
  });
});

describe('holding and filtering', () => {
  test('ending a hold releases its messages with a full delay, and no others', () => {
    const { net, act, send, queued } = network();
    const [flying, byHand] = [send(1, 2), send(1, 2)];
    act({ type: 'hold', message: byHand });
    act({ type: 'link', from: 1, to: 2, both: false, jitter: 0, latency: LATENCY });
    act({ type: 'filter', from: 1, to: 2, both: false, drop: [], hold: ['MsgVote'] });
    expect(net.find(byHand)?.status).toBe('held');
    act({ type: 'drop', message: byHand });
    act({ type: 'link', from: 1, to: 2, both: false, hold: true });
    const [append, vote] = [send(1, 2), send(1, 2, 0, 'MsgVote')];
    queued('deliver');
    act({ type: 'link', from: 1, to: 2, both: false, hold: false }, 1_000);
    expect(queued('deliver')).toEqual([{ type: 'deliver', time: 1_000 + LATENCY, node: 2, message: append }]);
    expect([flying, vote].map((id) => net.find(id))).toMatchObject([{ due: LATENCY }, { status: 'held' }]);
    act({ type: 'filter', from: 1, to: 2, both: false, drop: [], hold: [] }, 2_000);
    expect(net.find(vote)).toMatchObject({ status: 'flying', due: 2_000 + LATENCY });
    expect(net.changedLinks).toEqual([]);
  });

  test('messages that are released together are queued in the order of the links', () => {
    const { act, send, queued } = network();
    act({ type: 'hold-all', on: true });
    const ids = [send(3, 1), send(2, 1), send(1, 2), send(1, 3), send(2, 3)];
    act({ type: 'hold-all', on: false });
    expect(queued('deliver').map((item) => item.message)).toEqual([2, 3, 1, 4, 0].map((i) => ids[i]));
  });

  test('a filter drops or holds by type', () => {
    const { net, act, send } = network();
    act({ type: 'filter-all', drop: ['MsgApp'], hold: ['MsgVote'] });
    const ids = [send(1, 2), send(3, 1, 0, 'MsgVote'), send(2, 3, 0, 'MsgHeartbeat')];
    expect(ids.map((id) => net.find(id))).toMatchObject([{ lostBy: 'filter' }, { status: 'held' }, { status: 'flying' }]);
  });

  test('a new machine inherits a hold and a filter on all links, but not one on a single link', () => {
    const { net, act, join, ways } = network();
    act({ type: 'filter-all', drop: ['MsgApp'], hold: [] });
    act({ type: 'filter', from: 1, to: 2, both: false, drop: [], hold: [] });
    join();
    expect([net.on(4, 1), net.on(3, 4), net.on(1, 2)]).toMatchObject([
      { drops: ['MsgApp'], hold: false },
      { drops: ['MsgApp'] },
      { drops: [] },
    ]);
    act({ type: 'hold-all', on: true });
    join();
    expect(net.on(5, 2)).toMatchObject({ drops: ['MsgApp'], hold: true });
    act({ type: 'heal-all' });
    const { touched } = net.cost;
    join();
    expect([ways(), net.cost.touched]).toEqual([[], touched]);
  });
});

describe('one message', () => {
  test.each([
    [{ type: 'drop' }, 100, { status: 'lost', lostBy: 'dropped' }],
    [{ type: 'hold' }, 100, { status: 'held' }],
    [{ type: 'release' }, 100, { status: 'flying', due: LATENCY }],
    [{ type: 'release' }, 9_000, { status: 'flying', due: 9_001 }],
    [{ type: 'deliver' }, 100, { status: 'flying', due: 100 }],
    [{ type: 'delay', micros: 50 }, 100, { status: 'flying', due: LATENCY + 50 }],
    [{ type: 'delay', micros: 50 }, 9_000, { status: 'flying', due: 9_050 }],
  ])('%o at %i gives %o', (command, now, expected) => {
    const { net, act, send } = network();
    const id = send(1, 2);
    if (command.type !== 'hold') act({ type: 'hold', message: id });
    act({ ...command, message: id }, now);
    expect(net.share()).toMatchObject([expected]);
  });

  test('a duplicate names its original; a message that is gone cannot be changed', () => {
    const { net, act, send } = network();
    const id = send(1, 2);
    act({ type: 'duplicate', message: id }, 100);
    act({ type: 'duplicate', message: 99 });
    expect(net.share()).toMatchObject([{ id }, { copyOf: id, due: LATENCY + 100, sentIn: 7 }]);
  });

  test('lost messages fade one after another', () => {
    const { net, act, send } = network();
    const [first, second] = [send(1, 2), send(1, 2)];
    act({ type: 'drop', message: first }, 0);
    act({ type: 'drop', message: second }, 1_000);
    net.purge(3_000);
    expect(net.share().map(({ id }) => id)).toEqual([second]);
  });

  test('a crash withdraws only what that machine had not sent yet', () => {
    const { net, send } = network();
    const [sent, , , other] = [send(1, 2, 100), send(1, 2, 101), send(1, 3, 101), send(3, 2, 101)];
    net.forget(1, 100);
    expect(net.share().map(({ id }) => id)).toEqual([sent, other]);
  });
});

describe('snapshots and broken connections', () => {
  test('the sender hears how a snapshot ended one latency later, and nothing of other messages', () => {
    const { net, act, send, queued } = network();
    const [arrived, lost, append] = [send(1, 2, 0, 'MsgSnap'), send(1, 3, 0, 'MsgSnap'), send(1, 2)];
    net.feedBack(net.find(arrived), true, 10);
    act({ type: 'drop', message: lost }, 20);
    act({ type: 'cut', from: 1, to: 2, both: false }, 30_000);
    expect(net.find(append)?.status).toBe('lost');
    expect(queued('feedback')).toEqual([
      { type: 'feedback', time: 10 + LATENCY, node: 1, peer: 2, ok: true },
      { type: 'feedback', time: 3_020 + LATENCY, node: 1, peer: 3, ok: false },
      { type: 'feedback', time: 33_000 + LATENCY, node: 1, peer: 2, ok: false },
    ]);
  });

  test("with the paper's algorithm, the transport does not report on a snapshot", () => {
    const { net, send, queued } = network({ algorithm: 'paper' });
    net.feedBack(net.find(send(1, 2, 0, 'MsgSnap')), true, 10);
    expect(queued('feedback')).toEqual([]);
  });

  test('a broken connection is reported once, and again only after a delivery', () => {
    const { net, send, queued } = network({ reportsUnreachable: true });
    const lose = (by, now = 0) => {
      net.lose(net.find(send(1, 2)), by, now);
      return queued('feedback');
    };
    expect(lose('dropped')).toEqual([]);
    expect(lose('cut', 40)).toEqual([{ type: 'feedback', time: 40 + LATENCY, node: 1, peer: 2, ok: false, lost: 5 }]);
    expect(lose('down')).toEqual([]);
    net.feedBack(net.find(send(1, 2)), true, 0);
    expect(lose('down')).toHaveLength(1);
  });

  test.each([
    [false, 64 + 16 + 3 + 16],
    [true, 1_064 + 64 + 16 + 3 + 16],
  ])('with oneConnection %s, an append behind a snapshot is on the wire after %i bytes', (oneConnection, bytes) => {
    const { net, send } = network({ bandwidth: 1_000_000, snapshotBytes: 1_000, oneConnection });
    const entries = [{ data: new Uint8Array(3) }, { data: undefined }];
    const ids = [send(1, 2, 0, 'MsgSnap'), send(1, 2, 0, 'MsgApp', { entries })];
    expect(ids.map((id) => net.find(id)?.due)).toEqual([LATENCY + 1_064, LATENCY + bytes]);
  });

  test('a bundle of another group delays appends on its connection, but not snapshots', () => {
    const bundle = (_link, { type }) => (type === 'MsgHeartbeat' ? { id: 1, lost: false, due: 50_000 } : undefined);
    const { net, send } = network({ bandwidth: 1_000_000 }, { cost: new Cost(), linkWork: {}, bundle });
    send(1, 2, 0, 'MsgHeartbeat');
    expect([send(1, 2), send(1, 2, 0, 'MsgSnap')].map((id) => net.find(id)?.due)).toEqual([50_000, LATENCY + 64]);
  });

  test('without a bandwidth, a snapshot keeps its place among the other messages', () => {
    const { net, act, send } = network();
    send(1, 2);
    act({ type: 'link', from: 1, to: 2, both: false, latency: 100 });
    expect(net.find(send(1, 2, 0, 'MsgSnap'))?.due).toBe(LATENCY);
  });
});

test('a lost message records where it stopped, unless it has reached a node that is down', () => {
  const { net, act, send } = network();
  const [dropped, unreceived] = [send(1, 2), send(1, 3)];
  act({ type: 'drop', message: dropped }, LATENCY / 4);
  net.lose(net.find(unreceived), 'down', LATENCY);
  expect(net.find(dropped)?.waypoint).toEqual({ time: LATENCY / 4, part: 0.25 });
  expect(net.find(unreceived)).not.toHaveProperty('waypoint');
});

test("a message that is delivered in manual mode takes its link's latency", () => {
  const { world, leader } = settledRun({ voters: 3, latency: LATENCY });
  world.act({ type: 'manual', on: true });
  world.act({ type: 'timeout', node: leader });
  finishManualCommand(world);
  const held = world.head.flights.find(({ status }) => status === 'held') ?? expect.unreachable();
  world.act({ type: 'deliver', message: held.id });
  expect(world.head.flights.find(({ id }) => id === held.id)).toMatchObject({ status: 'flying', due: world.head.time + LATENCY });
});
