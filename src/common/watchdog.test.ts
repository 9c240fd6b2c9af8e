import { afterEach, expect, test, vi } from 'vitest';
import { startWatchdog } from './watchdog.ts';

afterEach(() => vi.useRealTimers());

/** Returns whether the watchdog has fired after each of two waits. */
function firesAfter(suspended, between = () => {}) {
  vi.useFakeTimers();
  const onSilent = vi.fn();
  const cancel = startWatchdog(globalThis, 10_000, onSilent);
  return [0, 1].map((round) => {
    if (round === 1) between(cancel);
    vi.setSystemTime(Date.now() + suspended);
    vi.advanceTimersByTime(10_000);
    return onSilent.mock.calls.length;
  });
}

test('a watchdog fires on time', () => {
  expect(firesAfter(0)).toEqual([1, 1]);
});

test('after the browser was suspended, it waits once more, and can still be cancelled', () => {
  expect(firesAfter(60_000)).toEqual([0, 1]);
  expect(firesAfter(60_000, (cancel) => cancel())).toEqual([0, 0]);
});
