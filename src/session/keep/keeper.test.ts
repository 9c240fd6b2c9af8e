import { afterEach, expect, test, vi } from 'vitest';
import { delay } from '../idle.ts';
import { NotFetched } from '../not-fetched.ts';
import { openTestSession } from '../session.testkit.ts';
import { memoryAddress } from './address.ts';
import { Keeper } from './keeper.ts';

afterEach(() => void vi.useRealTimers());

test('where a run stands is in the address soon, though the page never says goodbye', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { session, address } = await openTestSession({ scheduler: { millis: () => 0, pause: () => Promise.resolve() } });
  for (let i = 0; i < 3; i += 1) await session.next();
  const { cursor } = session.store.getState();
  expect(address.read()).not.toContain(`step=${cursor}`);
  await vi.advanceTimersByTimeAsync(5_000);
  expect(address.read()).toContain(`step=${cursor}`);
});

test.each([
  ['is slow', () => delay(3_000).then(() => '#new')],
  [
    'fails until its code arrives',
    vi
      .fn()
      .mockRejectedValueOnce(new NotFetched('offline', () => delay(3_000)))
      .mockResolvedValue('#new'),
  ],
])('the address and the save catch up with an encoding that %s', async (_, encodeAddress) => {
  vi.useFakeTimers();
  const [address, write] = [memoryAddress('#old'), vi.fn()];
  const keeper = new Keeper(address, { write }, { encodeAddress, encodeBranches: async () => [] }, () => {});
  const place = { scenario: { name: 'new' }, cursor: 1, branches: [] };
  keeper.note(place);
  keeper.note({ ...place, cursor: 2 });
  await vi.advanceTimersByTimeAsync(5_000);
  expect(address.read()).toBe('#new?step=2');
  expect(write).toHaveBeenLastCalledWith(expect.objectContaining({ link: '#new', cursor: 2 }));
});

test('a save waits for the links of its branches, also if they could not be encoded at first', async () => {
  vi.useFakeTimers();
  const write = vi.fn();
  const encodeBranches = vi
    .fn()
    .mockRejectedValueOnce(new NotFetched('offline', () => delay(3_000)))
    .mockResolvedValue(['#branch']);
  const keeper = new Keeper(memoryAddress('#run'), { write }, { encodeAddress: async () => '#run', encodeBranches }, () => {});
  keeper.note({ scenario: { name: 'run' }, cursor: 1, branches: [{ revision: { bookmarks: [] } }] });
  await vi.advanceTimersByTimeAsync(5_000);
  expect(write.mock.calls.map(([saved]) => saved.branches)).toEqual([['#branch']]);
});
