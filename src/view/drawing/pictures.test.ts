import { expect, test } from 'vitest';
import type { ClusterSetup } from '#sim';
import { settledRun } from '#testkit/sim/run';
import { EN } from '../text/en.ts';
import { timelineDrawing } from '../timeline/picture.ts';
import { extendRunIndex } from '../timeline/run-index.ts';
import { timelineScale } from '../timeline/scale.ts';
import { expectInside, wordsOf } from './drawing.testkit.ts';
import { hatching, headed, layer, stamped } from './drawing.ts';
import { filled, word } from './shapes.ts';

const HOSTILE = '"><img src=x onerror=alert(1)>';

/** A run whose leader was asked to write so often, with what hostile people would write. */
function writtenRun(writes: number, setup: Partial<ClusterSetup> = {}) {
  const { world, leader } = settledRun(setup);
  for (let i = 0; i < writes; i++) {
    world.act({ type: 'request', node: leader, op: { type: 'put', key: 'k<&', value: i === 0 ? HOSTILE : `${i}` } });
    world.runTo(world.head.number + 30);
  }
  return { world, leader };
}

test('timeline: every lane by name, the terms, marks that fit, and where the playhead stands', () => {
  const { world, leader } = writtenRun(2);
  world.act({ type: 'crash', node: leader });
  world.runTo(world.head.number + 200);
  const head = world.head.number;
  const index = extendRunIndex(undefined, (number) => world.frames[number] ?? world.head, head, world.setup);
  const marks = [0, 100, 200].map((frame) => ({ type: 'leader' as const, frame, label: 'elected' }));
  const drawing = timelineDrawing(
    index,
    timelineScale({ at: () => ({}) }, head),
    { marks, outages: [{ start: { frame: 50 }, end: 90, length: 200_000 }] },
    100,
    EN,
    'Timeline',
  );
  expectInside(drawing);
  const { term, roles, faults, clients } = EN.timeline.lanes;
  expect(wordsOf(drawing)).toEqual(expect.arrayContaining(['Timeline', term, roles, faults, clients, 'elected', `Step 100 of ${head}`]));
  expect(wordsOf(drawing)).toContainEqual(expect.stringContaining(`Term 1: node ${leader} wins`));
  const fills = drawing.layers.flatMap(({ shapes }) => shapes.flatMap((shape) => (shape.type === 'path' ? (shape.fill ?? []) : [])));
  expect(fills).toEqual(expect.arrayContaining(['role-down', 'accent', 'term-1']));
  expect(wordsOf(drawing).filter((words) => words === 'elected')).toHaveLength(3);
});

test('a heading and a stamp make room for themselves', () => {
  const drawing = headed('A long title that is wider', 20, 40, [layer([filled('M0 0h9v9h-9Z', 'ink')])]);
  expect(drawing.layers.at(-1)?.y).toBe(drawing.height - 40);
  expect(drawing.width).toBeGreaterThan(150);
  expect(stamped(drawing, undefined)).toBe(drawing);
  const marked = stamped(drawing, 'Rules broken: '.repeat(9));
  expect(marked.height).toBeGreaterThan(drawing.height);
  expect(marked.width).toBeGreaterThan(700);
  expect(marked.layers.at(-1)?.shapes[0]).toEqual(
    word(8, marked.height - 9, 'Rules broken: '.repeat(9), 'ink', { anchor: 'start', bold: true }),
  );
});

test('slanting lines stay within their box', () => {
  const ends = hatching({ x: 10, y: 20, width: 30, height: 12 }, 5).matchAll(/([\d.]+) ([\d.]+)/g);
  const places = [...ends].map(([, x, y]) => [Number(x), Number(y)]);
  expect(places).toHaveLength(16);
  for (const [x = 0, y = 0] of places) expect([x >= 10 && x <= 40, y >= 20 && y <= 32]).toEqual([true, true]);
});
