import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { delay, holdBackgroundWork } from './idle.ts';
import { Part, stuckParts, whileNotLoading } from './part.ts';
import { PrefetchQueue } from './prefetch.ts';

/** Fails as often as said, then gives 'code'. */
function flaky(failures: number): { readonly load: () => Promise<string>; readonly tries: () => number } {
  let tries = 0;
  return {
    tries: () => tries,
    load: async () => {
      tries += 1;
      if (tries <= failures) throw new Error('no network');
      return 'code';
    },
  };
}

const listeners = new Set<() => void>();
let isOnline = false;

beforeEach(() => {
  isOnline = false;
  vi.stubGlobal(
    'Image',
    class {
      set src(_address) {
        if (isOnline) this.onload();
        else this.onerror();
      }
    },
  );
  vi.useFakeTimers();
  vi.stubGlobal('addEventListener', (_type: string, listener: () => void) => listeners.add(listener));
  vi.stubGlobal('removeEventListener', (_type: string, listener: () => void) => listeners.delete(listener));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  listeners.clear();
});

test('a part that cannot be fetched is missing, and comes by itself at ever longer intervals', async () => {
  const { load, tries } = flaky(3);
  const part = new Part(load);
  const states: string[] = [];
  part.subscribe(() => states.push(part.state()));
  const fetched = part.fetch();
  for (const [wait, made] of [
    [0, 1],
    [2_000, 2],
    [4_000, 3],
    [7_999, 3],
    [1, 4],
  ] as const) {
    await vi.advanceTimersByTimeAsync(wait);
    expect(tries()).toBe(made);
  }
  expect([await fetched, part.code(), states]).toEqual(['code', 'code', ['missing', 'missing', 'missing', 'here']]);
});

test('it is tried at once when the network is back, and when a person says so', async () => {
  const { load, tries } = flaky(2);
  const part = new Part(load);
  void part.fetch();
  await vi.advanceTimersByTimeAsync(0);
  for (const listener of listeners) listener();
  await vi.advanceTimersByTimeAsync(0);
  expect([tries(), part.state()]).toEqual([2, 'missing']);
  part.again();
  await vi.advanceTimersByTimeAsync(0);
  expect([tries(), part.state(), listeners.size]).toEqual([3, 'here', 0]);
});

test('it is fetched once, however many want it', async () => {
  const { load, tries } = flaky(0);
  const part = new Part(load);
  expect(await Promise.all([part.fetch(), part.fetch()])).toEqual(['code', 'code']);
  expect(tries()).toBe(1);
});

test('a part is stuck only while it is needed and fails although the server answers', async () => {
  const part = new Part(flaky(Infinity).load);
  const isStuckAfter = (millis) => vi.advanceTimersByTimeAsync(millis).then(() => stuckParts.getState().parts.includes(part));
  isOnline = true;
  void part.prefetch();
  expect(await isStuckAfter(60_000)).toBe(false);
  void part.fetch();
  expect(await isStuckAfter(0)).toBe(true);
  isOnline = false;
  expect(await isStuckAfter(60_000)).toBe(false);
});

test('whileNotLoading waits for loads, gives each caller its whole time in turn, and holds new loads back', async () => {
  const start = Date.now();
  const started = {};
  const task = (name, millis) => () => {
    started[name] = Date.now() - start;
    return delay(millis);
  };
  void new Part(task('load', 9_000)).fetch();
  void whileNotLoading(task('first', 8_000), 10_000);
  void whileNotLoading(task('too slow', 50_000), 10_000);
  void new Part(task('held load', 30_000)).fetch();
  await vi.advanceTimersByTimeAsync(28_000);
  void whileNotLoading(task('after a slow load', 1), 10_000);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(started).toEqual({ load: 0, first: 9_000, 'too slow': 17_000, 'held load': 27_000, 'after a slow load': 38_000 });
});

test('parts are prefetched one at a time, neither during playback nor without a network', async () => {
  const loads = [() => delay(5_000), flaky(Infinity).load, async () => {}].map((load) => vi.fn(load));
  const startedAfter = (millis) => vi.advanceTimersByTimeAsync(millis).then(() => loads.filter(({ mock }) => mock.calls.length > 0).length);
  const queue = new PrefetchQueue();
  for (const load of loads) queue.add(new Part(load));
  queue.start();
  expect(await startedAfter(4_000)).toBe(1);
  const release = holdBackgroundWork();
  expect(await startedAfter(600_000)).toBe(1);
  release();
  expect([await startedAfter(1_999), await startedAfter(60_000)]).toEqual([1, 2]);
  isOnline = true;
  expect(await startedAfter(11_000)).toBe(3);
});

test('an action fails at once without its part, leads to the offer to reload, and succeeds when it is repeated', async () => {
  isOnline = true;
  const part = new Part(flaky(2).load);
  await expect(part.fetchOrFail()).rejects.toThrow('no network');
  await vi.advanceTimersByTimeAsync(2_000);
  expect(stuckParts.getState().parts).toContain(part);
  expect([await part.fetchOrFail(), await part.fetchOrFail()]).toEqual(['code', 'code']);
  expect(stuckParts.getState().parts).not.toContain(part);
});
