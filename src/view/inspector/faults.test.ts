/** How a lost member is replaced, what a crash takes, what waits in storage threads. */
import { expect, test } from 'vitest';
import type { LocalRun } from '#sim';
import { DEFAULT_SETUP } from '#sim';
import { settledRun, until } from '#testkit/sim/run';
import { EN } from '../text/en.ts';
import { fateOf, longestTear, lossText, pendingWrites } from './crash-loss.ts';
import { replacementOf } from './replacement.ts';
import { storageThreads } from './storage-threads.ts';
import { troubleWord } from './trouble.ts';

const SETUP = { ...DEFAULT_SETUP, voters: 3 };

function three(setup: Parameters<typeof settledRun>[0] = {}): { readonly world: LocalRun; readonly leader: number; readonly node: number } {
  const { world, leader } = settledRun({ voters: 3, ...setup }, 2);
  return { world, leader, node: (leader % 3) + 1 };
}

const nodeOf = (world: LocalRun, id: number) => world.head.nodes[id - 1] ?? expect.unreachable();

test('the way back for a lost member: add a machine, make it a voter, remove the lost one, done', () => {
  const { world, leader, node } = three();
  world.act({ type: 'crash', node });
  world.act({ type: 'lose-disk', node });
  const taken: string[] = [];
  for (let step = 0; step < 4; step++) {
    const next = replacementOf(world.head, node, SETUP);
    taken.push(next.type);
    if (next.type === 'add-machine') world.act({ type: 'add-machine' });
    else if (next.type === 'add-member' || next.type === 'remove-member') world.act(next.command);
    const end = world.head.time + 400_000;
    until(world, ({ time }) => time >= end);
  }
  expect(taken).toEqual(['add-machine', 'add-member', 'remove-member', 'done']);
  expect(nodeOf(world, leader).conf.voters).toEqual([1, 2, 3, 4].filter((id) => id !== node));
  expect(nodeOf(world, 4).pairs).toEqual(nodeOf(world, leader).pairs);
});

test('without a leader nobody can be replaced yet', () => {
  const { world, node } = three();
  for (const id of [1, 2, 3]) world.act({ type: 'crash', node: id });
  world.act({ type: 'lose-disk', node });
  expect(replacementOf(world.head, node, SETUP)).toEqual({ type: 'wait-for-leader' });
});

test('what a crash would lose is told record by record, and by what the disk keeps; and so it comes', () => {
  const { world, leader } = three();
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  const picture = world.picture(leader) ?? expect.unreachable();
  const writes = pendingWrites(EN, picture);
  expect(writes.map(({ what }) => what)).toEqual([
    `the hard state: term 1, vote for node ${leader}, commit 1`,
    'entry 2 of term 1 (put x = 1)',
  ]);
  expect(writes.every(({ bytes }) => bytes > 0 && bytes % 8 === 0)).toBe(true);
  expect(lossText(EN, writes, { keep: 1, tornBytes: 0 })).toBe('Lost: entry 2 of term 1 (put x = 1).');
  expect(lossText(EN, writes, { keep: 2, tornBytes: 0 })).toBe('Lost: nothing. All writes happened to reach the disk.');
  expect(lossText(EN, [], { keep: 0, tornBytes: 0 })).toBe('All writes are persisted: a crash now loses nothing.');
  const longest = longestTear(writes, 1);
  expect(longest).toBe((writes[1]?.bytes ?? 0) - 8);
  expect(longestTear(writes, writes.length)).toBe(0);
  expect([0, 1, 2].map((place) => fateOf(place, { keep: 1, tornBytes: 8 }))).toEqual(['kept', 'torn', 'lost']);

  world.act({ type: 'crash', node: leader, survive: { keep: 1, tornBytes: longest } });
  world.act({ type: 'restart', node: leader });
  expect(world.head.facts.find((fact) => fact.type === 'Recovered')).toMatchObject({
    cut: { offset: picture.unsynced[1]?.offset },
    last: { index: 1 },
  });
});

test('asynchronous storage writes: what is not on the disk waits in the append thread, what is not applied in the other', () => {
  const { world, leader } = three({ asyncStorageWrites: true, applyLatency: 50_000 });
  until(world, ({ nodes }) => nodes.every((node) => node.applied === 1));
  expect(storageThreads(nodeOf(world, leader))).toEqual({ append: undefined, state: false, flushDue: 0, apply: undefined });
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  const { append, flushDue } = storageThreads(nodeOf(world, leader));
  expect(append).toEqual({ from: 2, to: 2 });
  expect(flushDue).toBeGreaterThan(world.head.time);
  until(world, ({ nodes }) => nodes[leader - 1]?.commit === 2 && nodes[leader - 1]?.stable === 2);
  expect(storageThreads(nodeOf(world, leader))).toMatchObject({ append: undefined, apply: { from: 2, to: 2 } });
});

test('the picture says in a few letters why a node has stopped, or the worst of what is in force on it', () => {
  const { world, node } = three();
  const word = () => troubleWord(EN, nodeOf(world, node), SETUP);
  expect(word()).toBeUndefined();
  world.act({ type: 'flush-latency', node, micros: 120_000 });
  expect(word()).toBe('slow disk');
  world.act({ type: 'lying-disk', node, on: true });
  expect(word()).toBe('fake fsync +2');
  world.act({ type: 'crash', node });
  world.act({ type: 'damage', node, where: 'middle', bit: 250 });
  world.act({ type: 'restart', node });
  expect(word()).toMatch(/^record \d+ corrupt at byte \d+$/);
  world.act({ type: 'lose-disk', node });
  expect(word()).toBe('disk lost');
});
