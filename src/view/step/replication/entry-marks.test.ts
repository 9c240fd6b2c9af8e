/** The outlines, tallies and lost entries of the logs. */
import { expect, test } from 'vitest';
import { largeTallyLines } from '../../stage/large-tally.ts';
import { lineWidth } from '../../stage/tally.ts';
import { EN } from '../../text/en.ts';
import { marksOf, stepAt, stopsOf } from '../index.ts';
import { presetRun } from '../presets.testkit.ts';

const FIGURE_8 = presetRun('paper-figure-8');
const part = (letter) => stepAt(FIGURE_8.run, FIGURE_8.scenes.find(({ name }) => name.startsWith(`(${letter})`)).frame);
const copies = ({ marks }) => marksOf(marks, 'tally').flatMap(({ majority }) => (majority.of === 'copies' ? majority : []));
const lost = ({ marks }) =>
  marksOf(marks, 'lost')
    .flatMap(({ node, entries }) => entries.map(({ index, term }) => `${node}: ${index}/${term}`))
    .sort();

test('a conflicting entry has another outline than the copies', () => {
  expect(marksOf(part('c').marks, 'cell').map(({ node, tone = 'copy' }) => `${node} ${tone}`)).toEqual([
    '1 copy',
    '2 copy',
    '3 copy',
    '5 rival',
  ]);
});

test('Figure 8 (c) counts the entry of the older term', () => {
  expect(copies(part('c'))).toMatchObject([{ index: 2, halves: [{ have: [1, 2, 3] }], olderTerm: { entry: 2, leader: 4 } }]);
});

test('an older entry on a majority is counted also if the step marks no entry', () => {
  const { number } = part('c').frame;
  const scenes = [{ frame: number, name: '', points: [1] }];
  expect(copies(stepAt({ ...FIGURE_8.run, scenes }, number))).toMatchObject([{ index: 2, olderTerm: { entry: 2 } }]);
});

test.each([1, 2, 3])('a tally of %i lines fits its width and names the older term', (most) => {
  const count = { node: 1, majority: copies(part('c'))[0], entry: 'x=2', hasRival: false };
  for (const width of [190, 270, 360, 600]) {
    const lines = largeTallyLines(count, width, most, EN);
    expect(lines).toHaveLength(Math.min(2, most));
    expect(Math.max(...lines.map(lineWidth))).toBeLessThanOrEqual(width);
    expect(lines.at(-1)[0].text).toMatch(/older term|from term 2/);
  }
});

test.each(['paper-figure-8', 'leader-crash', 'minority-partition'])('in %s, a tally counts the entry that the step marks', (id) => {
  const { run, stops } = presetRun(id);
  for (const step of stops.map((stop) => stepAt(run, stop)).filter(({ subject }) => subject.entries.length > 0)) {
    for (const { index } of copies(step)) expect(step.subject.entries.map((entry) => entry.index)).toContain(index);
  }
});

test('the leader’s own copy is pending until it is on disk', () => {
  expect(copies(stepAt(presetRun('log-replication').run, 47))).toMatchObject([{ pending: 2, halves: [{ have: [] }] }]);
});

test('a scene shows the entries that were lost since the previous one', () => {
  expect(lost(part('c'))).toEqual([]);
  expect(lost(part('d'))).toEqual(['1: 2/2', '1: 3/4', '2: 2/2', '3: 2/2']);
});

test('a lesson’s scene names its previous scene itself', () => {
  const scenes = [{ frame: FIGURE_8.last, name: '', since: part('c').frame.number }];
  expect(lost(stepAt({ ...FIGURE_8.run, scenes }, FIGURE_8.last))).toEqual(lost(part('d')));
});

test('without scenes, each lost entry is shown by its stop, and the stop of a write’s last copy shows the earlier ones again', () => {
  const shown = [];
  const run = { ...FIGURE_8.run, scenes: [] };
  for (let stop = 1; stop <= FIGURE_8.last; stop = stopsOf(run).after(stop)) shown.push(...lost(stepAt(run, stop)));
  expect(shown.sort()).toEqual([...lost(part('d')), '1: 2/2', '2: 2/2'].sort());
});

test.each(['paper-figure-7', 'paper-figure-8'])('in %s, an acknowledgement counts the entry that it acknowledges', (id) => {
  const { run, stops } = presetRun(id);
  const isOpenAcknowledgement = ({ event, scene }) =>
    scene === undefined && event?.message?.type === 'MsgAppResp' && !event.message.reject && event.message.index > event.after.commit;
  const steps = stops.map((stop) => stepAt(run, stop)).filter(isOpenAcknowledgement);
  expect(steps.length).toBeGreaterThan(0);
  expect(steps.map((step) => copies(step)[0]?.index)).toEqual(steps.map(({ event }) => event.message.index));
});

test('the scene that overwrites an entry has no tally of an older term', () => {
  expect(copies(part('d'))).toEqual([]);
});
