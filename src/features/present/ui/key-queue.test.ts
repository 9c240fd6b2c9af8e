import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { KeyQueue } from './key-queue.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('quick keys take effect one by one, and those that still wait are discarded', async () => {
  const [keys, action] = [new KeyQueue(), vi.fn()];
  for (let press = 0; press < 4; press += 1) keys.add(action);
  await vi.advanceTimersByTimeAsync(400);
  expect(action).toHaveBeenCalledTimes(2);
  keys.discard();
  await vi.runAllTimersAsync();
  expect(action).toHaveBeenCalledTimes(2);
});

test('an action that has begun learns of the discard, and holds up no later one', async () => {
  const [keys, later] = [new KeyQueue(), vi.fn()];
  let isFirstWanted = (): boolean => true;
  keys.add((isWanted) => {
    isFirstWanted = isWanted;
    return new Promise(() => {});
  });
  await vi.runAllTimersAsync();
  keys.discard();
  keys.add(later);
  await vi.runAllTimersAsync();
  expect([isFirstWanted(), later.mock.calls.length]).toEqual([false, 1]);
});
