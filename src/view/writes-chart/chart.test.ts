import { expect, test } from 'vitest';
import { leaderOf } from '#sim';
import { led } from '../narrator/range/staging.testkit.ts';
import { EN } from '../text/en.ts';
import { chartDescription, chartHeading, writeFiguresAt, writesChart } from './index.ts';

const writing = (micros = 50_000) => led({ voters: 3, firstTimeouts: [150, 290, 290] }).give({ type: 'write-every', micros });
const figuresOf = ({ run, world }, step = world.head.number) => writeFiguresAt(run, step);
const wordsOf = (figures, peers = [figures], width = 600) =>
  writesChart(figures, { width, height: 60, peers, labelOf: () => 'crash 1' }).filter(({ type }) => type === 'word');

const failover = writing().wait(500_000);
const crash = failover.world.head.number + 1;
failover.give({ type: 'crash', node: 1 }).wait(1_000_000);

test('the heading and the description give the outage, the latency and the count', () => {
  const figures = figuresOf(failover);
  const { acknowledged } = failover.world.head.steady;
  expect(chartHeading(figures, EN).join(' · ')).toMatch(
    new RegExp(`^Outage: \\d{3} ms · Latency: 2\\d ms · Acknowledged: ${acknowledged}$`),
  );
  expect(figures.writes.filter(({ latency }) => latency !== undefined)).toHaveLength(acknowledged);
  expect(chartDescription(figures, EN).at(-1)).toMatch(/^An outage began at \d+ ms, and lasted \d{3} ms\.$/);
});

test('the heading says that its outage is the total of several', () => {
  const twice = writing().wait(300_000).give({ type: 'crash', node: 1 }).wait(1_000_000).give({ type: 'restart', node: 1 }).wait(300_000);
  twice.give({ type: 'crash', node: leaderOf(twice.world.head).id }).wait(1_000_000);
  expect(chartHeading(figuresOf(twice), EN)[0]).toMatch(/^All outages: \d+ ms$/);
});

test('a step shows nothing that happens later, and no latency during an outage', () => {
  expect(figuresOf(failover, crash - 1)).toMatchObject({ outage: 0, outages: [], commands: [] });
  const during = figuresOf(failover, crash + 3);
  expect(during).toMatchObject({ latency: undefined, outages: [{ end: undefined, length: during.now - failover.run.frame(crash).time }] });
});

test('under an open question, the heading has no times', () => {
  expect(chartHeading(figuresOf(failover), EN, true)).toEqual([expect.stringMatching(/^Acknowledged: \d+$/)]);
});

test('two charts share their scales', () => {
  const slow = figuresOf(writing().give({ type: 'flush-latency', node: 1, micros: 90_000 }).wait(400_000));
  const fast = figuresOf(writing().wait(400_000));
  const scaleOf = (figures, peers) => wordsOf(figures, peers).find(({ anchor }) => anchor === 'end').word;
  expect(scaleOf(fast, [fast])).toBe('30 ms');
  expect(scaleOf(fast, [fast, slow])).toBe(scaleOf(slow, [slow]));
});

test.each([330, 600, 1_200])('at a width of %i px, the outage has its length and the axis has a time', (width) => {
  const words = wordsOf(figuresOf(failover), undefined, width);
  expect(words.filter(({ bold }) => bold)).toHaveLength(1);
  expect(words.filter(({ y, word }) => y > 50 && /^[\d.]+ m?s$/.test(word))).not.toEqual([]);
});

test('a long run charts at most 400 writes, and keeps its totals', () => {
  const run = writing(10_000).wait(200_000).give({ type: 'crash', node: 1 }).wait(12_000_000);
  const figures = figuresOf(run);
  expect(figures.acknowledged).toBeGreaterThan(450);
  expect(figures.writes.length).toBeLessThanOrEqual(400);
  expect(figures.outages).toEqual([]);
  expect(figures.outage).toBeGreaterThan(100_000);
});
