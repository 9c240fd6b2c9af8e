import { expect, test } from 'vitest';
import { openDesk } from './session.testkit.ts';

test('the chosen view goes into the link and comes back from it', async () => {
  const { session } = await openDesk({ fragment: '#leader-crash?step=30' });
  session.chooseView({ name: 'logs' });
  const fragment = await session.share();
  expect(fragment).toBe('#leader-crash?step=30&view=logs');
  const { session: other } = await openDesk({ fragment });
  expect(other.store.getState()).toMatchObject({ view: { name: 'logs' }, isAtStart: false });
});

test('another seed keeps the chosen view, and another scenario opens with its own', async () => {
  const { session } = await openDesk({ fragment: '#leader-crash?view=space-time' });
  await session.reseed(7);
  expect(session.store.getState().view).toEqual({ name: 'space-time' });
  await session.openPreset('figure-8');
  expect(session.store.getState().view).toBeNull();
});

test('a run is at its start until the playhead moves', async () => {
  const { session } = await openDesk({ fragment: '#leader-crash' });
  expect(session.store.getState().isAtStart).toBe(true);
  await session.next();
  expect(session.store.getState().isAtStart).toBe(false);
});
