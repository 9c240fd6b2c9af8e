import { expect, test } from 'vitest';
import { presetScenario, runScenario, type Scenario } from '#scenario';
import { type Frame, leaderOf } from '#sim';
import { extendWrites, heatOf, wouldStop } from './index.ts';

function framesOf(id: string, most?: number): readonly Frame[] {
  const scenario = presetScenario(id, undefined) as Scenario;
  return runScenario(scenario, most).frames;
}

test('once a node is gone, each region says without whom it would stop', () => {
  const frames = framesOf('machine-gone', 800);
  const [before, after] = [400, 800].map((at) => frames[at] as Frame);
  expect([1, 2, 3, 4].map((node) => wouldStop(before as Frame, node))).toEqual([[], [], [], []]);
  // Those on nodes 2 and 3 need node 3, and so on; who is down stops nothing more.
  expect([1, 2, 3, 4].map((node) => wouldStop(after as Frame, node))).toEqual([
    [1, 4, 5, 8, 9, 12],
    [],
    [1, 2, 5, 6, 9, 10],
    [2, 4, 6, 8, 10, 12],
  ]);
});

test('a region without a leader counts too', () => {
  const frames = framesOf('machine-gone', 800);
  const frame = frames.find(({ number, regions }) => number > 400 && regions?.some((own) => leaderOf(own) === undefined)) as Frame;
  const place = frame.regions?.findIndex((own) => leaderOf(own) === undefined) ?? -1;
  const left = frame.regions?.[place]?.nodes
    .filter(({ id, health, conf }) => health === 'up' && conf.voters.includes(id))
    .map(({ id }) => id);
  expect(left).toHaveLength(2);
  expect([1, 2, 3, 4].filter((node) => wouldStop(frame, node).includes(place + 1))).toEqual(left);
});

test('growing keys climb down the heat map, and scattered ones fill it evenly', () => {
  const frames = framesOf('hot-end');
  const at = (number: number) => frames[number] as Frame;
  const end = at(frames.length - 1);
  const all = extendWrites(undefined, at, end.number);
  // Gathered piece by piece it is the same.
  expect(extendWrites(extendWrites(undefined, at, 900), at, end.number)).toEqual(all);
  const keys = all.writes.map(({ key }) => key);
  expect(keys).toHaveLength(new Set(keys).size);
  const { rows, columns, width, cells } = heatOf(all, end);
  expect(rows).toEqual(end.keys?.map(({ from }, place) => (place === 0 ? '' : from)));
  expect(columns).toBeLessThanOrEqual(40);
  expect(cells.reduce((sum, { writes }) => sum + writes, 0)).toBe(keys.length);
  expect(Math.max(...cells.map(({ heat }) => heat))).toBe(1);
  const scattered = all.writes.findIndex(({ key }) => /^[a-z]/.test(key));
  const since = Math.floor((all.writes[scattered]?.time ?? 0) / width);
  const growing = cells.filter(({ column }) => column < since).map(({ top }) => top);
  expect(growing).toEqual(growing.toSorted((a, b) => a - b));
  expect(new Set(growing).size).toBeGreaterThan(2);
  expect(new Set(cells.filter(({ column }) => column >= since).map(({ region }) => region)).size).toBe(3);
  // Looked at earlier, nothing of later is in it.
  expect(heatOf(all, at(900)).cells.length).toBeLessThan(cells.length);
});
