import { expect, test } from 'vitest';
import { openTestSession } from '../session.testkit.ts';
import { SPEED } from '../state/store.ts';

test('another scenario opens at its own pace; another seed of the same keeps the speed that was chosen', async () => {
  const { session } = await openTestSession();
  session.setSpeed(500_000);
  session.setPlay({ tempo: 4 });
  await session.reseed(3);
  expect(session.store.getState()).toMatchObject({ speed: 500_000, tempo: 4 });
  await session.openPreset('leader-crash');
  expect(session.store.getState()).toMatchObject({ speed: SPEED.initial, tempo: 1 });
});
