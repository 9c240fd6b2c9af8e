import { afterEach, expect, test, vi } from 'vitest';
import { delay } from '../idle.ts';
import { openDesk } from '../session.testkit.ts';
import { memoryAddress } from './address.ts';
import { Keeper } from './keeper.ts';

afterEach(() => void vi.useRealTimers());

test('where a run stands is in the address soon, though the page never says goodbye', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { session, address } = await openDesk({ breath: { millis: () => 0, pause: () => Promise.resolve() } });
  for (let i = 0; i < 3; i += 1) await session.next();
  const { cursor } = session.store.getState();
  expect(address.read()).not.toContain(`step=${cursor}`);
  await vi.advanceTimersByTimeAsync(5_000);
  expect(address.read()).toContain(`step=${cursor}`);
});

test.each([
  ['is slow', () => delay(3_000).then(() => '#new')],
  ['fails until its code arrives', vi.fn().mockRejectedValueOnce(new Error('offline')).mockResolvedValue('#new')],
])('the address and the save catch up with an encoding that %s', async (_, encodeAddress) => {
  vi.useFakeTimers();
  const [address, write] = [memoryAddress('#old'), vi.fn()];
  const keeper = new Keeper(
    address,
    { write },
    { encodeAddress, encodeBranches: async () => [], whenAvailable: () => delay(3_000) },
    () => {},
  );
  const place = { scenario: { name: 'new' }, cursor: 1, branches: [] };
  keeper.note(place);
  keeper.note({ ...place, cursor: 2 });
  await vi.advanceTimersByTimeAsync(5_000);
  expect(address.read()).toBe('#new?step=2');
  expect(write).toHaveBeenLastCalledWith(expect.objectContaining({ link: '#new', cursor: 2 }));
});
