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
  regions: [
    { from: 'a', on: [1, 2, 3] },
    { from: 't', on: [1, 3, 4] },
  ],
};

const put = (key: string, value = '1'): Command => ({ type: 'request', node: 1, op: { type: 'put', key, value } });

function until(run: LocalRun, is: (frame: Frame) => boolean): Frame {
  for (let step = 0; step < 5_000 && !is(run.head); step += 1) run.step();
  return is(run.head) ? run.head : expect.unreachable();
}

const leads = (region: number) => (frame: Frame) => leaderOf(regionFrame(frame, region)) !== undefined;
const tables = (frame: Frame, region: number) =>
  regionFrame(frame, region).nodes.flatMap(({ health, pairs }) => (health === 'up' ? [[...pairs.keys()].join('')] : []));

/** Keys b and k in region 1, which is about to be split at g. */
function ready(): { readonly run: LocalRun; readonly split: Command } {
  const run = new LocalRun(TWO, 4);
  // Whoever is asked knows where to pass it on.
  until(run, (frame) => regionFrame(frame, 1).nodes.filter(({ lead }) => lead !== 0).length === 3);
  run.act(put('b'));
  run.act(put('k'));
  until(run, (frame) => tables(frame, 1).join() === 'bk,bk,bk');
  return { run, split: { type: 'split', node: leaderOf(regionFrame(run.head, 1))?.id ?? 0, key: 'g' } };
}

test('a split moves no data and no member: each node has both regions afterwards, and the old leader leads the new one at once', () => {
  const { run, split } = ready();
  const leader = split.type === 'split' ? split.node : 0;
  const asked = run.act(split).time;
  const frame = until(run, (each) => leads(3)(each) && tables(each, 3).length === 3 && tables(each, 1).join() === 'b,b,b');
  expect(tables(frame, 3)).toEqual(['k', 'k', 'k']);
  expect(frame.keys?.map(({ region, from }) => [region, from])).toEqual([
    [1, 'a'],
    [3, 'g'],
    [2, 't'],
  ]);
  expect(leaderOf(regionFrame(frame, 3))).toMatchObject({ id: leader, term: 6 });
  // Far less than an election timeout.
  expect(frame.time - asked).toBeLessThan(100_000);
  until(run, (each) => regionFrame(each, 3).nodes.filter(({ lead }) => lead !== 0).length === 3);
  run.act(put('h'));
  until(run, (each) => tables(each, 3).join() === 'kh,kh,kh');
});

test('a write that was proposed before a split and is applied after it changes nothing, and its client is told so', () => {
  const { run, split } = ready();
  run.act(split);
  run.act(put('m'));
  const answered = until(run, (frame) => regionFrame(frame, 1).calls.at(-1)?.status === 'answered');
  expect(regionFrame(answered, 1).calls.at(-1)?.result).toEqual({ ok: false, reason: 'dropped' });
  const later = until(run, (frame) => frame.time > answered.time + 300_000);
  expect([...tables(later, 1), ...tables(later, 3)].filter((keys) => keys.includes('m'))).toEqual([]);
});

test('who was cut off during a split gets the new region when it is back', () => {
  const { run, split } = ready();
  const away = [1, 2, 3].find((id) => split.type === 'split' && id !== split.node) ?? 0;
  run.act({ type: 'crash', node: away });
  run.act(split);
  until(run, (frame) => leads(3)(frame) && tables(frame, 3).length === 2);
  run.act({ type: 'restart', node: away });
  const frame = until(run, (each) => tables(each, 3).join() === 'k,k,k');
  expect(frame.regions?.flatMap(({ violations }) => violations)).toEqual([]);
});

test('a region is split at a key inside it, and nowhere else', () => {
  const { run, split } = ready();
  for (const key of ['a', 't', 'x']) {
    const { regions, event } = run.act({ ...split, key } as Command);
    expect([regions?.length, event.type === 'command' && event.note]).toEqual([2, 'not-inside']);
  }
});
