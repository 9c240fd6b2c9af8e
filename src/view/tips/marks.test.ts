import { expect, test } from 'vitest';
import type { Frame } from '#sim';
import { DEFAULT_SETUP } from '#sim';
import { run, settledRun, until } from '#testkit/sim/run';
import { presetRun } from '../step/presets.testkit.ts';
import { stepAt } from '../step/step.ts';
import { EN, fetchChinese } from '../text/index.ts';
import { tipOf } from './marks.ts';

const KINDS = ['node', 'term', 'timer', 'votes', 'copies', 'halo', 'wall', 'quorum', 'sector 0', 'strip', 'stable', 'commit', 'applied'];

async function tipsOf(frame: Frame) {
  const marks = [
    ...frame.nodes.flatMap(({ id }) => KINDS.map((kind) => [kind, id] as const)),
    ...frame.flights.map(({ id }) => [`message ${id}`, 0] as const),
    ...['unstable', 'stable', 'committed', 'applied'].map((state) => [`entry ${state}`, 0] as const),
  ];
  return [EN, await fetchChinese()].flatMap((text) =>
    marks.map(([mark, id]) => ({ mark, tip: tipOf(mark, id, { frame, setup: DEFAULT_SETUP, now: frame.time, text }) })),
  );
}

test('every mark of every moment of a busy run has a title and a whole sentence, in both languages', async () => {
  const { world, leader } = settledRun({ preVote: true, snapshotEvery: 4, catchUpEntries: 1 });
  const other = (leader % 5) + 1;
  world.act({ type: 'crash', node: other });
  for (let i = 0; i < 8; i++) world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: `${i}` } });
  until(world, ({ nodes }) => (nodes[leader - 1]?.log.snapshot.index ?? 0) > 4);
  world.act({ type: 'restart', node: other });
  world.act({ type: 'pause', node: (other % 5) + 1 });
  until(world, ({ nodes }) => nodes[other - 1]?.log.snapshot.index !== 0);
  world.act({ type: 'transfer-leader', node: leader, to: other });
  world.runTo(world.head.number + 300);
  const types = new Set<string>();
  for (const frame of world.frames.filter(({ number }) => number % 2 === 0)) {
    for (const { message } of frame.flights) types.add(message.type);
    const untold = (await tipsOf(frame)).filter(({ tip }) => !/\S/.test(tip?.title ?? '') || !/\S.*[.。]$/.test(tip?.text ?? ''));
    expect(untold, `frame ${frame.number}`).toEqual([]);
  }
  expect([...types]).toEqual(expect.arrayContaining(['MsgPreVote', 'MsgVoteResp', 'MsgApp', 'MsgAppResp', 'MsgHeartbeat', 'MsgSnap']));
});

test('a message says what it is, whose, and what was written', () => {
  const { world, leader } = settledRun();
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '7' } });
  const { head: frame } = world;
  const flight = frame.flights.find(({ message }) => message.type === 'MsgApp');
  const tip = tipOf(`message ${flight?.id}`, 0, { frame, setup: DEFAULT_SETUP, now: frame.time, text: EN });
  expect(tip?.title).toBe(`AppendEntries from node ${leader} to node ${flight?.message.to}, x=7`);
});

test('what is gone, or nobody knows, has no tip', () => {
  const { head: frame } = run();
  const seen = { frame, setup: DEFAULT_SETUP, now: 0, text: EN };
  for (const [mark, id] of [
    ['message 99', 0],
    ['timer', 99],
    ['constructor', 1],
    ['entry __proto__', 0],
    ['', 1],
  ] as const) {
    expect(tipOf(mark, id, seen)).toBeUndefined();
  }
});

function seenAt(id: string, step: number) {
  const { frame, setup, marks } = stepAt(presetRun(id).run, step);
  return { frame, setup, marks, now: frame.time, text: EN };
}

test('the words under a node’s role explain themselves', () => {
  expect(tipOf('note', 3, seenAt('leadership-transfer', 108)).text).toBe('The leader is transferring leadership to this node.');
  expect(tipOf('note', 1, seenAt('lease-drift', 75)).text).toMatch(/^The cluster has moved on to a later term.*slow clock/);
});

test('a focused node also explains the marks around it', () => {
  const { text } = tipOf('node', 3, { ...seenAt('read-index', 89), isFocused: true });
  for (const part of ['still leader? 1 yes', 'Client, at node 3: get x', 'This side of the partition: node 3.'])
    expect(text).toContain(part);
});
