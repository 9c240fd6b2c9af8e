import { expect, test } from 'vitest';
import { textWidth } from '../drawing/text-width.ts';
import { EN } from '../text/en.ts';
import { markOf, placeMarks } from './marks.ts';

const mark = (type, frame, label = type) => ({ type, frame, label });
const labelOf = (type, ...parts) => markOf({ type, frame: 1, parts }, { nodes: [], links: [] }, EN)?.label;

test('marks that would overlap are thinned, and the important one stays', () => {
  const marks = Array.from({ length: 1_000 }, (_, frame) => mark(frame === 503 ? 'crash' : 'act', frame));
  const placed = placeMarks(marks, 999, 600, 20);
  expect(placed.length).toBeLessThanOrEqual(31);
  expect(placed.find(({ mark }) => mark.type === 'crash').labelShift).toBeCloseTo(0);
});

test('a mark stands where its frame stands on the slider', () => {
  expect(placeMarks([mark('leader', 25)], 100, 600, 20).map(({ at }) => at)).toEqual([0.25]);
});

test('of two marks closer than the gap only one is kept', () => {
  const marks = [19, 21, 60].map((frame) => mark('bookmark', frame));
  expect(placeMarks(marks, 100, 100, 20).map(({ mark }) => mark.frame)).toEqual([19, 60]);
});

test.each([150, 400, 1_000])('on a line of %i pixels, labels stay inside it, above their ticks, and apart', (width) => {
  const marks = [0, 11, 17, 30, 34, 52, 58, 64, 90, 100].map((frame) => mark('crash', frame, 'node 1 crashes'));
  const half = textWidth('node 1 crashes', 12) / 2;
  const placed = placeMarks(marks, 100, width, 16);
  const labelled = placed.filter(({ labelShift }) => labelShift !== undefined);
  expect(labelled.length).toBeGreaterThan(0);
  expect(labelled.length).toBeLessThan(placed.length);
  let free = 0;
  for (const { at, labelShift } of labelled) {
    expect(Math.abs(labelShift)).toBeLessThanOrEqual(half + 0.01);
    expect(at * width + labelShift - half).toBeGreaterThanOrEqual(free - 0.01);
    free = at * width + labelShift + half;
  }
  expect(free).toBeLessThanOrEqual(width + 0.01);
});

test('labels keep the order of their ticks, also at the end of the line', () => {
  const marks = [mark('act', 95, 'Manual'), mark('act', 99, 'x=8')];
  for (let width = 400; width <= 1_200; width += 10) {
    const lefts = placeMarks(marks, 100, width, 16).flatMap(({ labelSpan }) => labelSpan?.left ?? []);
    expect(lefts).toEqual(lefts.toSorted((a, b) => a - b));
  }
});

test('a label avoids reserved room, and its tick stays if there is no other', () => {
  const room = { fontSize: 14, reserved: [{ left: 0, right: 100 }] };
  const [inside, beside] = placeMarks([mark('act', 5, 'x=1'), mark('act', 12, 'partition')], 100, 1_000, 16, room);
  expect(inside.labelSpan).toBeUndefined();
  expect(beside.labelSpan.left).toBeGreaterThan(100);
});

test('a label names the command, but no winner', () => {
  expect(labelOf('write', { op: { type: 'put', key: 'x', value: '1' } })).toBe('x=1');
  expect(labelOf('write', { op: { type: 'put', key: 'a rather long key', value: '1' } })).toBe('write');
  expect(labelOf('crash', { node: 2 })).toBe('node 2 crashes');
  expect(labelOf('crash', { node: 2 }, { node: 3 })).toBe('nodes crash');
  expect(labelOf('network', { command: { type: 'manual', on: true } })).toBe('Manual');
  expect(labelOf('win', { node: 2 })).toBe('elected');
  expect(labelOf('vote', { node: 2 })).toBeUndefined();
});

test('cut links are called a partition only if no message can cross them', () => {
  const labelWith = (...cuts) => {
    const network = { nodes: [1, 2], links: cuts.map(([from, to]) => ({ from, to, cut: true })) };
    return markOf({ type: 'partition', frame: 1, parts: [{}] }, network, EN).label;
  };
  expect([labelWith([1, 2]), labelWith([1, 2], [2, 1])]).toEqual(['link cut', 'partition']);
});
