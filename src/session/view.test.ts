import { expect, test } from 'vitest';
import { memoryStorage, openTestSession } from './session.testkit.ts';

test('the chosen view goes into the link and comes back from it', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=30' });
  session.chooseView({ name: 'logs' });
  const fragment = await session.share();
  expect(fragment).toBe('#leader-crash?step=30&view=logs');
  const { session: other } = await openTestSession({ fragment });
  expect(other.store.getState()).toMatchObject({ view: { name: 'logs' }, isAtStart: false });
});

test('another seed keeps the chosen view, and another scenario opens with its own', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash?view=space-time' });
  await session.reseed(7);
  expect(session.store.getState().view).toEqual({ name: 'space-time' });
  await session.openPreset('figure-8');
  expect(session.store.getState().view).toBeNull();
});

test('a run is at its start until the playhead moves', async () => {
  const { session } = await openTestSession({ fragment: '#leader-crash' });
  expect(session.store.getState().isAtStart).toBe(true);
  await session.next();
  expect(session.store.getState().isAtStart).toBe(false);
});

const IN_A_SUBSTEP = '#inside-write?view=inside:3&step=29&substep=4';

test('a reload keeps the substep', async () => {
  const storage = memoryStorage();
  const { session, address } = await openTestSession({ fragment: '#inside-write?step=29&view=inside:3', storage });
  session.chooseSubstep(29, 3);
  await session.settled();
  session.dispose();
  expect(address.read()).toBe(IN_A_SUBSTEP);
  const { session: reloaded } = await openTestSession({ fragment: address.read(), storage });
  expect(reloaded.store.getState()).toMatchObject({ cursor: 29, substep: { frame: 29, at: 3 } });
});

test('a shared link opens at the same substep', async () => {
  const { session } = await openTestSession({ fragment: IN_A_SUBSTEP });
  const { session: opened } = await openTestSession({ fragment: await session.share() });
  expect(opened.store.getState()).toMatchObject({ cursor: 29, substep: { frame: 29, at: 3 } });
});

test('Back keeps the substep', async () => {
  const { session, address } = await openTestSession({ fragment: IN_A_SUBSTEP });
  session.chooseSubstep(29, 4);
  await session.openLink('inside-read?step=46&view=inside:1&substep=2');
  await session.settled();
  address.back();
  await session.settled();
  expect(session.store.getState()).toMatchObject({ name: 'inside-write', cursor: 29, substep: { frame: 29, at: 4 } });
});

test.each([
  ['another step', (session) => session.seek(28)],
  ['another view', (session) => session.chooseView({ name: 'logs' })],
])('the address drops the substep at %s', async (_, leave) => {
  const { session, address } = await openTestSession({ fragment: IN_A_SUBSTEP });
  leave(session);
  await session.settled();
  session.dispose();
  expect(address.read()).not.toContain('substep');
});
