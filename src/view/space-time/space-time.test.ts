/** The diagrams of known runs. */
import { expect, test } from 'vitest';
import { expectInside, wordsOf } from '../drawing/drawing.testkit.ts';
import { SettlingRun } from '../narrator/range/outcome.testkit.ts';
import { presetRun } from '../step/presets.testkit.ts';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import {
  diagramLines,
  diagramOf,
  fitOf,
  followEnd,
  gridOf,
  gridShape,
  layOut,
  mermaidText,
  mermaidWarning,
  pictureOf,
  spaceTimeDrawing,
} from './index.ts';

const linesOf = (run, to, options = {}) => diagramLines(diagramOf(run, 0, to, EN, options), EN).join('\n');
const bandsOf = ({ items }) => items.filter(({ type }) => type === 'band');

function elected(options = {}) {
  const settling = new SettlingRun(options, 1);
  settling.settle();
  return settling;
}

test('Figure 8 has its leaders, its answers, its overwritten entries and a key', () => {
  const { run, last } = presetRun('paper-figure-8');
  const drawing = spaceTimeDrawing(run, 0, last, EN);
  const words = wordsOf(drawing);
  const count = (word) => words.filter((each) => each === word).length;
  expect(words.filter((word) => /^leader t/.test(word)).sort()).toEqual(['leader t2', 'leader t3', 'leader t4', 'leader t5']);
  expect(['granted', 'denied', 'rejected', 'overwritten'].map(count)).toEqual([9, 3, 5, 3]);
  expect(words).toEqual(
    expect.arrayContaining(['to 3 4 5', 'Partition 1 2 | 3 4 5', '(d) The entry is overwritten', EN.spaceTime.key.lost]),
  );
  expect(words).not.toContain('committed');
  expectInside(drawing);
});

test('a write goes from the client through the logs to its commit and back', () => {
  const { run } = presetRun('log-replication');
  expect(linesOf(run, 75)).toMatch(
    /node 2: gets the request put x=7; stores entry 2 of term 1 \(x=7\)\n.*node 5: stores entry 2.*node 2: commits entry 2 of term 1 \(x=7\); responds x=7 ok.*learns that entry 2 is committed/s,
  );
});

test('in a split vote each vote names its candidate', () => {
  const { run, last } = presetRun('split-vote');
  expect(linesOf(run, last)).toMatch(/node 4: follower, term 1; votes for 2.*node 3: follower, term 1; votes for 1/s);
});

test('an entry that only a slow disk will store is drawn in memory, and then its write', () => {
  const settling = elected();
  const follower = settling.world.head.nodes.find(({ state }) => state === 'StateFollower').id;
  settling.give({ type: 'flush-latency', node: follower, micros: 40_000 }).write('7').wait(100_000);
  expect(linesOf(settling.run, settling.world.head.number)).toMatch(
    new RegExp(`node ${follower}: appends entry 2.*node ${follower}: completes a disk write`, 's'),
  );
});

test('steady writes fold into one band that counts them, and opening it shows them', () => {
  const { run, world } = elected().give({ type: 'write-every', micros: 50_000 }).wait(1_000_000);
  const { number, steady } = world.head;
  const band = bandsOf(diagramOf(run, 0, number, EN)).at(-1);
  expect(band.wordings.at(-1)).toBe(`${steady.acknowledged} steady writes`);
  expect(linesOf(run, number)).not.toContain('n=2');
  expect(wordsOf(spaceTimeDrawing(run, 0, number, EN, { opened: [band] }))).toContain('n=2');
});

test('of repeated elections the first and the last stay, and the band counts the others', () => {
  const settling = elected();
  const { id } = settling.world.head.nodes.find(({ state }) => state === 'StateFollower');
  const { run, world } = settling
    .give({ type: 'partition', groups: [[id], [1, 2, 3, 4, 5].filter((each) => each !== id)] })
    .wait(3_000_000);
  const { term } = world.head.nodes[id - 1];
  const termsIn = ({ items }) =>
    items.flatMap(({ node, state }) => (node === id && state?.role === 'candidate' && state.term > 1 ? state.term : []));
  const diagram = diagramOf(run, 0, world.head.number, EN);
  const band = bandsOf(diagram).find(({ kind }) => kind === 'elections');
  expect([termsIn(diagram), band.wordings.at(-1)]).toEqual([[2, term], `${term - 3} failed elections`]);
  expect(termsIn(diagramOf(run, 0, world.head.number, EN, { opened: [band] }))).toHaveLength(term - 1);
});

test('beyond the limit, the earlier steps become one band', () => {
  const { run, last } = presetRun('log-replication');
  const { items, from } = diagramOf(run, 0, last, EN, { limit: 20 });
  expect(items[0]).toMatchObject({ kind: 'earlier', wordings: [`earlier steps, 0 to ${from.step - 1}`, 'earlier steps'] });
  expect(items.length).toBeLessThan(50);
});

test('with more detail, every message and every disk write is drawn', () => {
  const { run, world } = elected().wait(200_000);
  const { arrows, items } = diagramOf(run, 0, world.head.number, EN, { detail: 'all' });
  const sent = new Set(world.frames.flatMap(({ flights }) => flights.map(({ id }) => id)));
  const writes = world.frames.filter(({ event }) => event.type === 'stored' && event.thread === 'append');
  expect([arrows.length, items.filter(({ marks }) => marks?.some(({ type }) => type === 'disk')).length]).toEqual([
    sent.size,
    writes.length,
  ]);
});

test('a lesson hides its concepts, and an open question the denial at the current step', () => {
  const { run } = presetRun('log-replication');
  expect(linesOf(run, 75, { hidden: ['terms', 'votes', 'commits', 'logs'] })).not.toMatch(/term \d|granted|commits|is committed|no-op/);
  const figure = presetRun('paper-figure-8');
  const { step } = diagramOf(figure.run, 0, figure.last, EN).items.find(({ marks }) => marks?.[0]?.text === 'denied');
  expect([false, true].map((isAsking) => linesOf(figure.run, step, { isAsking }).includes('denied'))).toEqual([true, false]);
});

test('fifty nodes have five lanes and a shared one, which counts its votes', () => {
  const { run, last } = presetRun('fifty');
  const { lanes, items } = diagramOf(run, 0, last, EN);
  expect([lanes.own.length, lanes.shared.length]).toEqual([5, 45]);
  expect(
    items
      .filter(({ marks }) => marks?.[0]?.text === 'granted')
      .map(({ count = 1 }) => count)
      .sort(),
  ).toEqual([1, 1, 1, 1, 42]);
});

test('stepping moves no key event that is already drawn', () => {
  const { run, stops } = presetRun('log-replication');
  const placesAt = (to) => {
    const diagram = diagramOf(run, 0, to, EN);
    const grid = gridOf({ isDown: false, room: 400, lanes: 5, hasClient: true, heading: 'scenes' });
    const { positions } = layOut(diagram, grid, EN, { axis: 'order', density: 'natural', stretch: 1.2 });
    return diagram.items.filter(({ marks }) => marks?.length > 0).map((event) => positions.get(event));
  };
  const whole = placesAt(75);
  for (const places of stops.filter((stop) => stop < 75).map(placesAt)) expect(places).toEqual(whole.slice(0, places.length));
});

test.each([['calm-election'], ['log-replication', 75], ['split-vote'], ['paper-figure-8']])(
  '%s fits the stage of a slide in both languages',
  (id, step) => {
    for (const text of [EN, ZH]) {
      const { run, last } = presetRun(id, text.language);
      const diagram = diagramOf(run, 0, step ?? last, text);
      const shape = gridShape(diagram, 'order', false);
      const { zoom, spacing } = fitOf(diagram, text, shape, 'order', { along: 768, across: 310, names: 58 }, true);
      const { length, grid } = layOut(diagram, gridOf({ ...shape, room: 310 / zoom }), text, spacing);
      expect((length + 58) * zoom, text.language).toBeLessThanOrEqual(768);
      expect(grid.size * zoom, text.language).toBeLessThanOrEqual(310.01);
    }
  },
);

test('Mermaid has a candidate before its lost requests, a request before each rejection, and the client', () => {
  const { run, last } = presetRun('paper-figure-8');
  const lines = mermaidText(run, 0, last, EN).split('\n');
  const positionOf = (pattern) => lines.findIndex((line) => pattern.test(line));
  expect(positionOf(/Note over N5: \d+: candidate, term 3/)).toBeLessThan(positionOf(/N5-xN1: RequestVote/));
  const rejections = lines.flatMap((line, position) => (/^ {2}N\d-->>N\d: .*rejected/.test(line) ? [[line, position]] : []));
  expect(rejections).toHaveLength(5);
  for (const [line, position] of rejections) {
    const [, from, to, term] = /N(\d)-->>N(\d).*term (\d)/.exec(line);
    expect(lines.slice(0, position)).toContain(`  N${to}->>N${from}: AppendEntries, term ${term}`);
  }
  expect(lines).toContain('  C->>N1: put x=2');
});

test('markup in a value stays text in Mermaid', () => {
  const { run, world } = elected().write('<b>;#%%\n').wait(100_000);
  const text = mermaidText(run, 0, world.head.number, EN);
  expect(text).toContain('put x=#60;b#62;#59;#35;#37;#37;↵');
  expect(text).not.toMatch(/<b>|%/);
});

test('Mermaid has whole keys and values, although the screen has shortened them before', () => {
  const value = 'a-value-of-more-than-twenty-four-letters';
  const settling = elected();
  const node = settling.world.head.nodes.find(({ state }) => state === 'StateLeader').id;
  const request = (op) => settling.give({ type: 'request', node, op }).wait(100_000);
  request({ type: 'put', key: 'end', value });
  const { run, world } = request({ type: 'get', key: 'end' });
  expect(linesOf(run, world.head.number)).toContain('put end=a-value…');
  const text = mermaidText(run, 0, world.head.number, EN);
  for (const words of [`: put end=${value}\n`, `(end=${value})`, `term 1, end=${value}\n`, `: end = ${value}\n`])
    expect(text).toContain(words);
  expect(text).not.toContain('…');
});

test('a text that Mermaid would refuse gets a warning with the limit', () => {
  expect(mermaidWarning('a'.repeat(50_000), EN)).toBeUndefined();
  expect(mermaidWarning('a'.repeat(50_001), EN)).toMatch(/50,001 characters.*at most 50,000/);
});

function pictureIn(id, isDown, across, along, window = undefined) {
  const { run, last } = presetRun(id);
  const diagram = diagramOf(run, 0, last, EN);
  const shape = gridShape(diagram, 'order', isDown);
  const { zoom, spacing } = fitOf(diagram, EN, shape, 'order', { along, across, names: 58 }, true);
  return pictureOf(layOut(diagram, gridOf({ ...shape, room: across / zoom }), EN, spacing), window);
}

test('a request’s words move into a window that begins at their arrow, and leave with the arrow', () => {
  const placesIn = (window) =>
    pictureIn('log-replication', false, 470, 1_080, window)
      .labels.filter(({ word }) => word?.startsWith('put'))
      .map(({ x }) => x);
  const [first] = placesIn();
  expect(Math.min(...placesIn([first - 1, first + 500])) - first).toSatisfy((shift) => shift > 8 && shift < 40);
  expect(placesIn([first + 2, first + 500]).filter((x) => x < first + 20)).toEqual([]);
});

test.each([
  ['above', false, 470, { x: 0, y: -1 }],
  ['above', false, 300, { x: 0, y: -1 }],
  ['before', false, 200, { x: -1, y: 0 }],
  ['above', true, 380, { x: 0, y: -1 }],
])('an overwritten entry stands %s its replacement (downwards: %s, %i px)', (_place, isDown, across, direction) => {
  const { events } = pictureIn('paper-figure-8', isDown, across, 1_080);
  const { shapes } = events.find(({ subject }) => subject.node === 2 && subject.note?.text === 'overwritten');
  // A command's letters differ in their place within a cell, but not by half a cell.
  const side = (axis) => {
    const [old, replacement] = ['x=2', 'x=3'].map((label) => shapes.find(({ word }) => word === label)[axis]);
    return Math.abs(old - replacement) < 10 ? 0 : Math.sign(old - replacement);
  };
  expect({ x: side('x'), y: side('y') }).toEqual(direction);
});

test.each([220, 470])('the names of faults and scenes are whole in a box of %i px', (across) => {
  const names = pictureIn('answers-lost', false, across, 1_080).labels.filter(({ ink, anchor }) => ink === 'accent' || anchor === 'end');
  expect(names.map(({ word }) => word).join(' ')).toMatch(/^[^…]*has no message filter[^…]*$/);
});

test.each([500, 800, 1_200])('the rows of an image of %i px are all more than half full', (width) => {
  const rows = spaceTimeDrawing(presetRun('figure-8').run, 0, 140, EN, { width }).layers.flatMap(({ window }) => window?.width ?? []);
  expect(rows.length).toBeGreaterThan(1);
  expect(Math.min(...rows)).toBeGreaterThan(width / 2);
  expect(Math.max(...rows)).toBeLessThan(width);
});

test('a crash that loses an entry in memory names the copy, and the restart is named at its own step', () => {
  const settling = elected();
  const leader = settling.world.head.nodes.find(({ state }) => state === 'StateLeader').id;
  settling.write('7').give({ type: 'crash', node: leader }).wait(700_000).give({ type: 'restart', node: leader });
  const restart = settling.world.head.number;
  const { items } = diagramOf(settling.wait(300_000).run, 0, settling.world.head.number, EN);
  const notes = items.filter(({ node, note }) => node === leader && note !== undefined);
  expect(notes.map(({ note }) => note.text)).toContain('copy lost');
  expect(notes.find(({ note }) => note.text === 'restarted').step).toBe(restart);
  expect(wordsOf(spaceTimeDrawing(settling.run, 0, settling.world.head.number, EN))).toContain('restarted');
});

test('the first start of a new node is no restart', () => {
  const { run, last } = presetRun('write-cost');
  expect(diagramOf(run, 0, last, EN).items.filter(({ note }) => note?.text === 'restarted')).toEqual([]);
});

test('the view stands still while a round of heartbeats grows and folds', () => {
  const starts = [0];
  for (const length of [760, 830, 870, 760, 830, 870, 760]) starts.push(followEnd(starts.at(-1), length, 800));
  expect(starts).toEqual([0, 0, 190, 190, 190, 190, 190, 190]);
});

test('the view returns to the start of a diagram that has become short', () => {
  expect(followEnd(190, 600, 800)).toBe(0);
});

test('at each scene of write-cost, the diagram has the messages and fsyncs that the scene counts', () => {
  const { run } = presetRun('write-cost');
  const counted = run.scenes.map(({ frame, view }) => {
    const { lanes, arrows, items } = diagramOf(run, 0, frame, EN, { detail: 'all', lastCommands: view.target });
    const fsyncs = items.flatMap(({ marks = [] }) => marks).filter(({ type }) => type === 'disk');
    return `${lanes.own.length} nodes: ${arrows.length} messages, ${fsyncs.length} fsyncs`;
  });
  expect(counted).toEqual(['3 nodes: 8 messages, 3 fsyncs', '5 nodes: 16 messages, 5 fsyncs', '7 nodes: 24 messages, 7 fsyncs']);
});

test('a snapshot is named, and the heartbeats behind it are not folded', () => {
  const { run } = presetRun('one-connection');
  const flying = diagramOf(run, 0, 83, EN).arrows.filter(({ to }) => to === 'flying');
  expect(flying.map(({ flights }) => flights[0].message.type)).toEqual(['MsgSnap', ...Array(4).fill('MsgHeartbeat')]);
  expect(wordsOf(spaceTimeDrawing(run, 0, 83, EN))).toContain('InstallSnapshot');
});

test('a band names the nodes that its heartbeats do not reach', () => {
  const { run, last } = presetRun('minority-partition');
  expect(bandsOf(diagramOf(run, 0, last, EN)).map(({ wordings }) => wordings.at(-1))).toEqual(['heartbeats (none reach 1 4 5)']);
});

test('three lanes use the height of a laptop’s stage', () => {
  expect(gridOf({ isDown: false, room: 500, lanes: 3, hasClient: true, heading: 'scenes' }).size).toBeGreaterThan(490);
});
