import { expect, test } from 'vitest';
import { textWidth } from '../drawing/text-width.ts';
import { SettlingRun } from '../narrator/range/outcome.testkit.ts';
import { EN } from '../text/en.ts';
import { markOf } from './marks.ts';
import { placeMarks } from './place-marks.ts';

const mark = (type, frame, label = type) => ({ type, frame, label });
const evenScale = (end) => ({ positionOf: (frame) => frame / end });
const labelsOf = (marks, width) => placeMarks(marks, evenScale(100), width).map(({ label }) => label?.text);
const labelOf = (type, ...parts) => markOf({ type, frame: 1, parts }, { event: {}, nodes: [], links: [] }, EN)?.label;

test('marks that would overlap are thinned, and the important one stays', () => {
  const marks = Array.from({ length: 1_000 }, (_, frame) => mark(frame === 503 ? 'crash' : 'act', frame));
  const placed = placeMarks(marks, evenScale(999), 600);
  expect(placed.length).toBeLessThanOrEqual(600 / 16 + 1);
  expect(placed.find(({ mark }) => mark.type === 'crash').label.text).toBe('crash');
});

test('a mark stands where its frame stands on the slider', () => {
  expect(placeMarks([mark('leader', 25)], evenScale(100), 600).map(({ x }) => x)).toEqual([150]);
});

test('of two marks closer than the gap only one is kept', () => {
  const marks = [19, 21, 60].map((frame) => mark('bookmark', frame));
  expect(placeMarks(marks, evenScale(100), 100).map(({ mark }) => mark.frame)).toEqual([19, 60]);
});

test.each([150, 400, 1_000])('on a line of %i pixels, labels stay inside it, above their ticks, and apart', (width) => {
  const marks = [0, 11, 17, 30, 34, 52, 58, 64, 90, 100].map((frame) => mark('crash', frame, 'node 1 crashes'));
  const half = textWidth('node 1 crashes', 12) / 2;
  const placed = placeMarks(marks, evenScale(100), width);
  const labelled = placed.filter(({ label }) => label !== undefined);
  expect(labelled.length).toBeGreaterThan(0);
  expect(labelled.length).toBeLessThan(placed.length);
  let free = 0;
  for (const { x, label } of labelled) {
    expect(Math.abs(label.left + half - x)).toBeLessThanOrEqual(half + 0.01);
    expect(label.left).toBeGreaterThanOrEqual(free);
    free = label.left + 2 * half;
  }
  expect(free).toBeLessThanOrEqual(width + 0.01);
});

test('labels keep the order of their ticks, also at the end of the line', () => {
  const marks = [mark('act', 95, 'Manual'), mark('act', 99, 'x=8')];
  for (let width = 400; width <= 1_200; width += 10) {
    const lefts = placeMarks(marks, evenScale(100), width).flatMap(({ label }) => label?.left ?? []);
    expect(lefts).toEqual(lefts.toSorted((a, b) => a - b));
  }
});

test('a label avoids reserved room, and its tick stays if there is no other', () => {
  const room = { fontSize: 14, reserved: [{ left: 0, right: 100 }] };
  const [inside, beside] = placeMarks([mark('act', 5, 'x=1'), mark('act', 12, 'partition')], evenScale(100), 1_000, room);
  expect(inside.label).toBeUndefined();
  expect(beside.label.left).toBeGreaterThan(100);
});

test('a label names the command, but no winner', () => {
  expect(labelOf('write', { op: { type: 'put', key: 'x', value: '1' } })).toBe('x=1');
  expect(labelOf('write', { op: { type: 'put', key: 'a rather long key', value: '1' } })).toBe('write');
  expect(labelOf('crash', { node: 2 })).toBe('crash 2');
  expect(labelOf('crash', { node: 2 }, { node: 3 })).toBe('crashes');
  expect(labelOf('network', { command: { type: 'manual', on: true } })).toBe('Manual');
  expect(labelOf('win', { node: 2 })).toBe('elected');
  expect(labelOf('vote', { node: 2 })).toBeUndefined();
});

test('cut links are called a partition only if no message can cross them', () => {
  const labelWith = (...cuts) => {
    const network = { event: {}, nodes: [1, 2], links: cuts.map(([from, to]) => ({ from, to, cut: true })) };
    return markOf({ type: 'partition', frame: 1, parts: [{}] }, network, EN).label;
  };
  expect([labelWith([1, 2]), labelWith([1, 2], [2, 1])]).toEqual(['link cut', 'partition']);
});

test('commands that share a tick are listed in their order, unless that would cost another command its label', () => {
  const marks = [mark('act', 49, 'x=7'), mark('partition', 50), mark('act', 51, 'x=8')];
  expect(labelsOf(marks, 1_000)).toEqual(['x=7, partition, x=8']);
  expect(labelsOf([mark('act', 44, 'x=6'), ...marks, mark('heal', 56)], 1_000)).toEqual(['x=6', 'partition', 'heal']);
});

test('a label moves aside for the label of the next tick', () => {
  expect(labelsOf([mark('partition', 50), mark('act', 52, 'x=8')], 1_000)).toEqual(['partition', 'x=8']);
});

test('the user’s write gets its label before the scenario’s partition, but not before a violation', () => {
  const beside = (type) => labelsOf([{ ...mark(type, 50), isPrepared: true }, mark('act', 51, 'x=8')], 70);
  expect([beside('partition'), beside('violation')]).toEqual([['x=8'], ['violation']]);
});

test('a win is marked only at a distance from the commands', () => {
  const withWinAt = (frame) => labelsOf([mark('act', 50, 'x=8'), mark('leader', frame, 'elected')], 1_000);
  expect([51, 53, 60].map(withWinAt)).toEqual([['x=8'], ['x=8'], ['x=8', 'elected']]);
});

test('reads, snapshots and forced timeouts are marked, but a timeout that elapses by itself is not', () => {
  const settling = new SettlingRun({}, 1).wait(500_000).write('7').wait(200_000);
  const node = settling.world.head.nodes.find(({ state }) => state === 'StateFollower').id;
  settling.give({ type: 'request', node, op: { type: 'get', key: 'x' } }).wait(200_000);
  settling.give({ type: 'snapshot', node }).wait(200_000);
  const { run } = settling.give({ type: 'manual', on: true }, { type: 'timeout', node });
  const labels = run.moments().flatMap((moment) => markOf(moment, run.frame(moment.frame), EN)?.label ?? []);
  expect(labels).toEqual(['elected', 'x=7', 'read', 'snapshot', 'Manual', 'timeout']);
});

test.each([
  ['etcdctl put a 1', 'put'],
  ['etcdctl --endpoints=n2:2379 get a', 'get'],
  ['etcdctl -w json get a', 'etcdctl'],
  ['A=1', 'command'],
])('the command line "%s" is labelled "%s"', (line, label) => {
  expect(labelOf('typed', { command: { type: 'run', line } })).toBe(label);
});
