import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { type Frame, LIMITS } from '#sim';
import { extendWrites, gridLayout, keyLabel, newRegions, type Overview, overviewOf, packetsAt, refusalsBefore } from './index.ts';

async function play(id: string) {
  const read = readScenarioFile(readFileSync(new URL(`../../../scenario/presets/${id}.raft`, import.meta.url), 'utf8'));
  const file = 'file' in read ? read.file : expect.unreachable();
  const { frames, scenario } = runScenarioFile(file);
  const at = (frame: Frame) => overviewOf(frame, scenario.cluster.zones);
  /** Returns the overview of the first frame that satisfies a condition. */
  const first = (holds: (overview: Overview) => boolean) => at(frames.find((frame) => holds(at(frame))) ?? expect.unreachable());
  return { frames, at, first, last: at(frames.at(-1) as Frame) };
}

/** Lists the replicas of a region as `node state change`. */
function replicasOf({ columns }: Overview, region: number): readonly string[] {
  return columns.flatMap(({ node, replicas }) =>
    replicas.filter((replica) => replica.region === region).map(({ state, change }) => [node, state, change].join(' ').trim()),
  );
}

const degraded = ({ regions }: Overview) => regions.filter(({ health }) => health === 'degraded').map(({ region }) => region);
const hasState = (state: string) => (overview: Overview) =>
  overview.columns.some(({ replicas }) => replicas.some((each) => each.state === state));

const machineGone = await play('machine-gone');

test('a lost node degrades its nine regions, which are repaired two at a time', () => {
  const { first, last } = machineGone;
  const crashed = first(({ columns }) => columns[1]?.state === 'down');
  expect(crashed.columns.map(({ state, replicas }) => `${state} ${replicas.length}`)).toEqual(['up 9', 'down 9', 'up 9', 'up 9']);
  expect(degraded(crashed)).toEqual([1, 2, 4, 5, 6, 8, 9, 10, 12]);
  expect(crashed.regions[0]).toMatchObject({ available: 2, voters: 3 });

  const planned = first(({ regions }) => regions.filter(({ operator }) => operator !== undefined).length === 2);
  expect(replicasOf(planned, 1)).toEqual(['1 leader', '2 down removing', '3 follower', '4 missing adding']);
  expect(
    replicasOf(
      first((overview) => replicasOf(overview, 1).includes('4 learner adding')),
      1,
    ),
  ).toContain('2 down removing');

  expect(degraded(last)).toEqual([]);
  expect(last.columns.map(({ replicas }) => replicas.filter(({ state }) => state !== 'removed').length)).toEqual([12, 0, 12, 12]);
});

test('a region without a majority of running, connected voters is unavailable', () => {
  const { frames, at } = machineGone;
  const frame = frames.find((each) => at(each).columns[1]?.state === 'down') as Frame;
  const link = { cut: true, hold: false, latency: 0, jitter: 0, loss: 0, duplicate: 0, reorder: false, drops: [], holds: [] };
  const overview = at({ ...frame, links: [1, 2, 4].map((to) => ({ ...link, from: 3, to })) });
  expect(overview.columns[2]?.state).toBe('isolated');
  expect(overview.regions.filter(({ health }) => health === 'unavailable').map(({ region }) => region)).toEqual([1, 2, 5, 6, 9, 10]);
});

test('a move by hand shows the uninitialized replica, the joint configuration and the tombstone', async () => {
  const { first } = await play('region-moves');
  expect(replicasOf(first(hasState('uninitialized')), 1)).toContain('4 uninitialized');
  const joint = first(({ regions }) => regions[0]?.isJoint === true);
  expect(replicasOf(joint, 1)).toEqual(['1 leader', '2 follower removing', '3 follower', '4 learner adding']);
  expect(joint.regions.map(({ move }) => move)).toEqual([[2, 4], undefined]);
  expect(replicasOf(first(hasState('tombstone')), 1)).toContain('2 tombstone');
});

test('a replica that missed its removal is stale, beside the tombstones of its former peers', async () => {
  const { first } = await play('region-forgotten');
  const moved = first((overview) => replicasOf(overview, 1).filter((replica) => replica.endsWith('tombstone')).length === 2);
  expect(replicasOf(moved, 1).slice(0, 3)).toEqual(['1 stale', '2 tombstone', '3 tombstone']);
});

test('a split is pending in the log, and then its region is new and owns the moved keys', async () => {
  const { frames, at, first } = await play('region-split');
  expect(first(({ regions }) => regions[0]?.splitKey !== undefined).regions[0]).toMatchObject({ splitKey: 'g', keys: ['b', 'k'] });
  const split = frames.find((frame) => at(frame).regions.length === 3) as Frame;
  const writes = extendWrites(undefined, (number) => frames[number] as Frame, frames.length - 1);
  expect(newRegions(writes, frames[split.number - 1] as Frame)).toEqual([]);
  expect(newRegions(writes, split)).toEqual([3]);
  expect(newRegions(writes, { ...split, time: split.time + 3_000_000 })).toEqual([]);
  const settled = at(frames.at(-1) as Frame).regions.map(({ region, from, keys, splitKey }) => [region, from, keys.join(), splitKey]);
  expect(settled).toEqual([
    [1, '', 'b', undefined],
    [3, 'g', 'k,m', undefined],
    [2, 't', '', undefined],
  ]);
});

test('hibernating regions are marked, and a crashed leader leaves its region asleep without a leader', async () => {
  const { first } = await play('region-asleep');
  const asleep = first(({ regions }) => regions.every(({ isAsleep }) => isAsleep));
  expect(asleep.columns.flatMap(({ replicas }) => replicas.map(({ isAsleep }) => isAsleep))).toEqual(Array(12).fill(true));
  expect(first(hasState('down')).regions[0]).toMatchObject({ isAsleep: true, leader: 0, health: 'degraded' });
});

test('columns are ordered by zone, and a node without replicas is still running', async () => {
  const { frames } = await play('region-zones');
  const { columns } = overviewOf(frames.at(-1) as Frame, [1, 2, 3, 1, 2, 3]);
  expect(columns.map(({ zone, node, state }) => `${zone}:${node} ${state}`)).toEqual([
    '1:1 up',
    '1:4 up',
    '2:2 up',
    '2:5 up',
    '3:3 up',
    '3:6 up',
  ]);
});

test('a packet lists one region while heartbeats travel alone, and several once they are collected', async () => {
  const { frames } = await play('region-heartbeats');
  const mostRegions = (step) =>
    Math.max(...packetsAt((number) => frames[number], frames[step], 1, 200_000).map(({ regions }) => regions.length));
  expect(mostRegions(435)).toBe(1);
  expect(mostRegions(833)).toBeGreaterThan(1);
});

test('liveness requests to a crashed node are lost', async () => {
  const { frames } = await play('region-liveness');
  const packets = packetsAt((number) => frames[number], frames[415], 1).map(
    ({ type, from, to, status }) => `${type} ${from} ${to} ${status}`,
  );
  expect(packets).toEqual(['liveness 1 2 lost', 'liveness 1 3 flying', 'liveness 3 2 lost']);
});

test('a retried request is traced back to the region that refused it first', async () => {
  const { frames } = await play('region-epochs');
  const [first] = refusalsBefore((number) => frames[number], frames[171].regions[2].calls.at(-1));
  expect(first).toMatchObject({ region: 1, refusal: { reason: 'epoch-not-match' } });
});

describe('layout', () => {
  const STAGE = { width: 1050, height: 420 };

  test.each([2, 3, 8, 12])('%i regions fill the stage without scrolling', (regions) => {
    const { header, row, lane, width } = gridLayout(STAGE, 4, regions);
    expect(header + regions * row + lane).toBeGreaterThan(0.95 * STAGE.height);
    expect(header + regions * row + lane).toBeLessThanOrEqual(STAGE.height);
    expect(width).toBeLessThanOrEqual(STAGE.width);
  });

  test('the largest cluster scrolls, and keeps room for words', () => {
    expect(gridLayout(STAGE, LIMITS.machines, LIMITS.regions)).toMatchObject({ row: 24, column: 52, font: 12 });
  });

  test('long keys are shortened without splitting a character', () => {
    expect(['m', 'customers/42', '城市', '🚀'.repeat(9)].map(keyLabel)).toEqual([
      { text: 'm', columns: 1 },
      { text: 'custome…', columns: 9 },
      { text: '城市', columns: 4 },
      { text: `${'🚀'.repeat(7)}…`, columns: 16 },
    ]);
  });
});
