import { describe, expect, test } from 'vitest';
import { allowsCommand, readScenarioFile, runScenarioFile } from '#scenario';
import { leaderOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { SettlingRun } from '../../narrator/range/outcome.testkit.ts';
import { outagesBetween } from '../../summary/index.ts';

const ON = { type: 'write-every', micros: 50_000 };
const writing = (options) => new SettlingRun(options, 1).give(ON).wait(600_000);
const count = ({ world }) => world.head.steady.acknowledged;
const read = (step, cluster = '') => readScenarioFile(`scenario: Steady\n${cluster}steps:\n  ${step}\n`);

describe.each([{}, { algorithm: 'paper' }, { asyncStorageWrites: true }])('%o', (options) => {
  test('the client writes once per interval, without a key event', () => {
    const run = writing(options);
    const before = count(run);
    const lastKeyEvent = run.run.keyEvents().last();
    expect(Math.abs(count(run.wait(1_000_000)) - before - 20)).toBeLessThanOrEqual(1);
    expect([run.run.keyEvents().last(), run.settle().state.type]).toEqual([lastKeyEvent, 'healthy']);
  });

  test('a write of the user keeps its stops', () => {
    const { run, world } = writing(options).write('7').wait(200_000);
    const { askedIn } = world.head.calls.find(({ op }) => op.key === 'x');
    const kinds = world.frames.slice(askedIn).map(({ number }) => run.keyEvents().at(number)?.kind);
    expect(kinds).toEqual(expect.arrayContaining(['write', 'acknowledge', 'commit']));
  });

  test('the crash of the leader is an outage on the timeline, and loses nothing', () => {
    const run = writing(options);
    const { number } = run.world.head;
    const { head, frames } = run.give({ type: 'crash', node: leaderOf(run.world.head).id }).wait(1_000_000).world;
    const [{ start, end }] = outagesBetween(run.run, 0, head.number);
    expect([start.frame, frames[end].time - start.time < 400_000]).toEqual([number + 1, true]);
    expect(head.steady).toMatchObject({ lost: 0, stalledSince: undefined });
  });
});

test('a slow cluster gets one write at a time', () => {
  const { frames } = writing({ latency: 40_000 }).wait(500_000).world;
  expect(Math.max(...frames.map(({ calls }) => calls.filter(({ status }) => status === 'pending').length))).toBe(1);
});

test('the client stands still in manual mode, and continues after it', () => {
  const run = writing({});
  const sent = run.world.head.calls.length;
  run.give({ type: 'manual', on: true }, { type: 'deliver-all' });
  expect([run.world.head.calls.length, run.world.due()]).toEqual([sent, undefined]);
  expect(count(run.give({ type: 'manual', on: false }).wait(200_000))).toBeGreaterThan(sent);
});

test('off stops the writes', () => {
  const run = writing({}).give({ ...ON, micros: 0 });
  const sent = run.world.head.calls.length;
  expect(count(run.wait(500_000))).toBe(sent);
});

test('writes that lying disks forget are counted as lost', () => {
  const all = (type, more) => [1, 2, 3].map((node) => ({ type, node, ...more }));
  const run = writing({ voters: 3 })
    .give(...all('lying-disk', { on: true }))
    .wait(500_000);
  expect(run.give(...all('crash'), ...all('restart')).wait(1_000_000).world.head.steady.lost).toBeGreaterThanOrEqual(9);
});

test('an interval that is too short is refused with its limit', () => {
  expect(JSON.stringify(read('write-every 9ms'))).toMatch(/short-interval.*10ms/);
});

test('etcd servers refuse the client', () => {
  expect(runScenarioFile(read('write-every 1s', 'cluster:\n  etcd: on\n').file, WITH_PROGRAMS).trouble.code).toBe('no-steady-client');
});

test('a challenge allows the client only by name', () => {
  expect([{}, { may: ['put'] }, { may: ['write-every'] }].map((head) => allowsCommand(head, ON))).toEqual([false, false, true]);
});

test('a shorter interval takes effect at once', () => {
  const run = new SettlingRun({}, 1).wait(600_000).give({ type: 'write-every', micros: 10_000_000 }).wait(100_000);
  expect(count(run.give(ON).wait(300_000))).toBeGreaterThan(4);
});
