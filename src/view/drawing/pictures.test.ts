import { expect, test } from 'vitest';
import type { ClusterSetup } from '#sim';
import { lastTwo, run, settledRun, until } from '#testkit/sim/run';
import { logDrawing } from '../log/picture.ts';
import { EN } from '../text/en.ts';
import { timelineDrawing } from '../timeline/picture.ts';
import { extendRunIndex } from '../timeline/run-index.ts';
import { expectInside, wordsOf } from './drawing.testkit.ts';
import { type Drawing, hatching, headed, layer, stamped } from './drawing.ts';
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

test('logs: every entry of every node, every index, who has which role, and the end that a majority has', () => {
  const { world } = writtenRun(30);
  const frame = until(world, ({ nodes }) => nodes.every(({ applied }) => applied === 31));
  const drawing = logDrawing(frame, undefined, EN, 'Logs, step 9', false);
  expectInside(drawing);
  const words = wordsOf(drawing);
  expect(words[0]).toBe('Logs, step 9');
  const { term } = frame.nodes[0] ?? { term: 0 };
  // The leader's first entry is empty.
  expect(words.filter((each) => each === 'no-op')).toHaveLength(5);
  expect(words.filter((each) => each === 'leader')).toHaveLength(1);
  expect(words.filter((each) => each === 'follower')).toHaveLength(4);
  for (const letter of ['S', 'C', 'A']) expect(words.filter((each) => each === letter)).toHaveLength(5);
  for (let index = 2; index <= 31; index++) expect(words).toContain(`${index}`);
  expect(words).toContain('stored on a majority');
  const cells = drawing.layers.flatMap(({ shapes }) => shapes.filter((shape) => shape.type === 'path' && shape.fill === `term-${term}`));
  expect(cells).toHaveLength(5 * 31);
});

test('logs: what is in memory alone is pale and dotted; equal logs share a row; a snapshot is a band', () => {
  const { world, leader } = settledRun({ voters: 3 });
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  const [frame, previous] = lastTwo(world);
  const paths = (drawing: Drawing) => drawing.layers.flatMap(({ shapes }) => shapes.filter((shape) => shape.type === 'path'));
  const before = frame.nodes.filter(({ log, stable }) => stable < log.snapshot.index + log.length).length;
  expect(before).toBeGreaterThan(0);
  const pale = paths(logDrawing(frame, previous, EN, '', false)).filter(
    ({ opacity, fill }) => opacity === 0.12 && fill?.startsWith('term-'),
  );
  expect(pale).toHaveLength(before);
  const alike = until(world, ({ nodes }) => nodes.every(({ applied }) => applied === 2));
  expect(wordsOf(logDrawing(alike, undefined, EN, '', true)).filter((each) => each.endsWith('×2'))).toHaveLength(1);
  const long = settledRun({ snapshotEvery: 4, catchUpEntries: 1 });
  for (let i = 0; i < 8; i++) long.world.act({ type: 'request', node: long.leader, op: { type: 'put', key: 'x', value: `${i}` } });
  const shrunk = until(long.world, ({ nodes }) => nodes.every(({ log }) => log.snapshot.index > 0));
  const bands = shrunk.nodes.map(({ log: { snapshot } }) => EN.stage.log.snapshot(snapshot.index, snapshot.term));
  expect(wordsOf(logDrawing(shrunk, undefined, EN, '', false))).toEqual(expect.arrayContaining(bands));
});

test('logs: each row has its own commit index and committed cells, the leader’s progress, and the AppendEntries check', () => {
  const { world, leader } = settledRun({ voters: 3 });
  until(world, ({ nodes }) => nodes.every(({ applied }) => applied === 1));
  const down = (leader % 3) + 1;
  world.act({ type: 'crash', node: down });
  world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
  const frame = until(world, ({ nodes }) => nodes[leader - 1]?.commit === 2);
  const drawing = logDrawing(frame, undefined, EN, '', false);
  expectInside(drawing);
  const shapes = drawing.layers.flatMap((each) => each.shapes);
  const table = new Map<number, string[]>();
  for (const shape of shapes) {
    if (shape.type === 'word' && shape.anchor === 'end') table.set(shape.y, [...(table.get(shape.y) ?? []), shape.word]);
  }
  // The commit index is volatile, so the crashed node has none.
  const rowOf = (id: number) => (id === leader ? ['2'] : id === down ? ['0', '3', '1', 'replicate'] : ['1', '3', '2', 'replicate']);
  expect([...table.values()].slice(0, 4)).toEqual([['commit', 'next', 'match', 'state'], ...[1, 2, 3].map(rowOf)]);
  const opacities = shapes.flatMap((shape) => (shape.type === 'path' && shape.fill?.startsWith('term-') ? shape.opacity : []));
  expect(opacities).toEqual([1, 2, 3].flatMap((id) => (id === leader ? [1, 1] : id === down ? [0.38] : [1, 0.38])));
  expect(wordsOf(drawing)).toContain(EN.views.logs.majority);
  const checked = until(world, ({ event }) => event.type === 'deliver' && event.flight.message.type === 'MsgApp');
  expect(wordsOf(drawing)).not.toContain('✓');
  expect(wordsOf(logDrawing(checked, world.frames[checked.number - 1], EN, '', false))).toContain('✓');
});

test('a cluster without any entry has logs that can be drawn', () => {
  expectInside(logDrawing(run().head, undefined, EN, 'Logs, step 0', false));
});

test('timeline: every lane by name, the terms, marks that fit, and where the playhead stands', () => {
  const { world, leader } = writtenRun(2);
  world.act({ type: 'crash', node: leader });
  world.runTo(world.head.number + 200);
  const head = world.head.number;
  const index = extendRunIndex(undefined, (number) => world.frames[number] ?? world.head, head);
  const marks = [0, 100, 200].map((frame) => ({ type: 'leader' as const, frame, node: 1 }));
  const drawing = timelineDrawing(index, marks, 100, EN, 'Timeline');
  expectInside(drawing);
  const { term, roles, faults, clients } = EN.timeline.lanes;
  expect(wordsOf(drawing)).toEqual(expect.arrayContaining(['Timeline', term, roles, faults, clients, 't1', `Step 100 of ${head}`]));
  const fills = drawing.layers.flatMap(({ shapes }) => shapes.flatMap((shape) => (shape.type === 'path' ? (shape.fill ?? []) : [])));
  expect(fills).toEqual(expect.arrayContaining(['role-leader', 'role-down', 'accent', 'term-1']));
  expect(drawing.layers.filter(({ shapes }) => shapes.length === 1 && shapes[0]?.type === 'path')).toHaveLength(3);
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
