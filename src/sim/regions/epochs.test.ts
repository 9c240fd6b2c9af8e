import { expect, test } from 'vitest';
import type { Command } from '../command.ts';
import type { Frame } from '../frame.ts';
import { leaderOf } from '../index.ts';
import { LocalRun } from '../local-run.ts';
import { type ClusterSetup, DEFAULT_SETUP } from '../setup.ts';
import { regionFrame } from './region-frame.ts';

const TWO: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 4,
  epochs: true,
  regions: [
    { from: 'a', on: [1, 2, 3] },
    { from: 't', on: [1, 3, 4] },
  ],
};

const put = (key: string, node = 1, value = '1'): Command => ({ type: 'request', node, op: { type: 'put', key, value } });

function until(run: LocalRun, is: (frame: Frame) => boolean): Frame {
  for (let step = 0; step < 5_000 && !is(run.head); step += 1) run.step();
  return is(run.head) ? run.head : expect.unreachable();
}

const leader = (run: LocalRun, region: number) => leaderOf(regionFrame(run.head, region))?.id ?? 0;
const holders = (frame: Frame, key: string) =>
  (frame.regions ?? []).flatMap(({ nodes }, at) => nodes.flatMap(({ id, pairs }) => (pairs.has(key) ? [`${at + 1} on ${id}`] : [])));
const epochs = (frame: Frame, region: number) =>
  regionFrame(frame, region).nodes.flatMap(({ member }) => {
    const { from, to, epoch } = member?.info ?? {};
    return epoch === undefined ? [] : [`[${from},${to}) ${epoch.members},${epoch.keys}`];
  });

function ready(): LocalRun {
  const run = new LocalRun(TWO, 4);
  until(run, (frame) => [1, 2].every((region) => regionFrame(frame, region).nodes.filter(({ lead }) => lead !== 0).length === 3));
  return run;
}

test('a region begins behind an entry, with an epoch; a split raises the version of both parts, on every member', () => {
  const run = ready();
  expect([...epochs(run.head, 1), ...epochs(run.head, 2)]).toEqual([...Array(3).fill('[,t) 3,1'), ...Array(3).fill('[t,) 3,1')]);
  expect(leaderOf(regionFrame(run.head, 1))).toMatchObject({ log: { snapshot: { index: 5, term: 5 } } });
  run.act({ type: 'split', node: leader(run, 1), key: 'g' });
  const after = until(run, (frame) => epochs(frame, 3).length === 3 && epochs(frame, 1).every((each) => each.endsWith('2')));
  expect(epochs(after, 1)).toEqual(Array(3).fill('[,g) 3,2'));
  expect(epochs(after, 3)).toEqual(Array(3).fill('[g,t) 3,2'));
  expect(after.keys?.map(({ region, from, info }) => [region, from, info?.epoch.keys])).toEqual([
    [1, '', 2],
    [3, 'g', 2],
    [2, 't', 1],
  ]);
});

test('a write proposed before a split and applied after it changes nothing, in either part; its client learns that and asks again, once', () => {
  for (const key of ['b', 'm']) {
    const run = ready();
    const asked = leader(run, 1);
    run.act({ type: 'split', node: asked, key: 'g' });
    run.act(put(key, asked));
    const passed = until(run, ({ facts }) => facts.some(({ type }) => type === 'EpochPassed'));
    expect(holders(passed, key)).toEqual([]);
    expect(regionFrame(passed, 1).calls.at(-1)?.result).toMatchObject({ ok: false, reason: 'epoch-not-match' });
    const region = key === 'b' ? 1 : 3;
    const again = until(run, (frame) => regionFrame(frame, region).event.type === 'retry');
    expect(regionFrame(again, region).event).toMatchObject({ because: { region: 1, refusal: { reason: 'epoch-not-match' } } });
    const done = until(run, (frame) => holders(frame, key).length === 3);
    expect(holders(done, key)).toEqual([1, 2, 3].map((node) => `${region} on ${node}`));
    expect(done.regions?.flatMap(({ violations }) => violations)).toEqual([]);
  }
});

test('a client that remembers a region as it was is corrected by it; the next time it knows', () => {
  const run = ready();
  const first = leader(run, 1);
  const follower = [1, 2, 3].find((id) => id !== first) ?? 0;
  run.act(put('k', follower));
  // It is told who leads.
  const named = until(run, (frame) => frame.event.type === 'retry');
  expect(named.event).toMatchObject({ node: first, because: { node: follower, refusal: { reason: 'not-leader', leader: first } } });
  until(run, (frame) => holders(frame, 'k').length === 3);
  run.act({ type: 'split', node: first, key: 'g' });
  until(run, (frame) => holders(frame, 'k').join() === '3 on 1,3 on 2,3 on 3' && leaderOf(regionFrame(frame, 3)) !== undefined);
  const retries = () =>
    run.frames.filter((frame) => (frame.regions ?? []).some((own) => own.number === frame.number && own.event.type === 'retry')).length;
  const before = retries();
  run.act(put('m', follower));
  until(run, (frame) => holders(frame, 'm').length === 3);
  expect(retries() - before).toBeGreaterThan(0);
  const corrected = retries();
  run.act(put('n', leader(run, 3)));
  until(run, (frame) => holders(frame, 'n').length === 3);
  run.act(put('o', leader(run, 3)));
  until(run, (frame) => holders(frame, 'o').length === 3);
  expect(retries()).toBe(corrected);
});

test('a region with too many keys splits itself in the middle, and so do its parts', () => {
  const run = new LocalRun({ ...TWO, regionKeys: 3 }, 4);
  until(run, (frame) => [1, 2].every((region) => leaderOf(regionFrame(frame, region)) !== undefined));
  for (const key of 'bcdefgh') run.act(put(key, leader(run, 1)));
  const last = until(run, (frame) => holders(frame, 'h').length === 3 && (frame.keys ?? []).length > 3);
  expect(last.keys?.every(({ region }) => (leaderOf(regionFrame(last, region))?.pairs.size ?? 0) <= 4)).toBe(true);
  expect(run.frames.flatMap(({ facts }) => facts.filter(({ type }) => type === 'RegionTooLarge'))[0]).toMatchObject({ most: 3 });
  expect(last.regions?.flatMap(({ violations }) => violations)).toEqual([]);
});
