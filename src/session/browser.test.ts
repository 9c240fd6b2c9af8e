import { afterEach, expect, test, vi } from 'vitest';
import { browserScheduler } from './browser.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test('a hidden tab yields without a timer, which the browser would throttle', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  vi.stubGlobal('document', { hidden: true });
  const pause = browserScheduler.pause();
  expect(vi.getTimerCount()).toBe(0);
  await pause;

  vi.stubGlobal('document', { hidden: false });
  void browserScheduler.pause();
  expect(vi.getTimerCount()).toBe(1);
});
