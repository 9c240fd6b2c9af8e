import { expect, test, vi } from 'vitest';
import { RecordedSession } from '#session';
import { openTestSession } from '#testkit/session/session';
import { runState, sessionState } from './run-state.ts';

const zoom = runState({ factor: 1 });

async function zoomedSession() {
  const testSession = await openTestSession({ fragment: '#leader-crash?step=30' });
  zoom.set(testSession.session, { factor: 2 });
  testSession.session.select({ type: 'node', node: 5 });
  return testSession;
}

test.each([
  ['a preset', ({ session }) => session.openPreset('ack-before-disk')],
  ['a link', ({ session }) => session.openLink('#figure-8')],
  ['the address bar', ({ address }) => address.visit('#figure-8')],
  ['a file or a lesson', ({ session }) => session.openScenario({ ...session.scenario(), name: 'mine' }, 3)],
  ['another seed', ({ session }) => session.reseed(99)],
])('opening a run by %s resets its state, and so do undo and redo across the opening', async (_way, open) => {
  const testSession = await zoomedSession();
  const { session } = testSession;
  for (const change of [() => open(testSession), () => session.undo(), () => session.redo()]) {
    zoom.set(session, { factor: 2 });
    session.select({ type: 'node', node: 2 });
    await change();
    await session.settled();
    expect([zoom.get(session).factor, session.store.getState().selection]).toEqual([1, null]);
  }
});

test('commands, undo, redo, seeking, branches and an unreadable link keep the state', async () => {
  const { session } = await zoomedSession();
  await session.act({ type: 'crash', node: 1 });
  await session.undo();
  await session.redo();
  session.seek(10);
  await session.act({ type: 'crash', node: 2 });
  await session.switchTo(session.branches()[0]);
  await session.openLink('#v1/not-a-link');
  expect([zoom.get(session).factor, session.store.getState().selection]).toEqual([2, { type: 'node', node: 5 }]);
});

test('a recorded session has its own state', async () => {
  const { session } = await zoomedSession();
  const recorded = new RecordedSession({ name: 'real', setup: session.setup(), frames: [session.frame(0)] }, () => () => {});
  expect(zoom.get(recorded).factor).toBe(1);
  zoom.set(recorded, { factor: 3 });
  await session.openPreset('figure-8');
  expect([zoom.get(session).factor, zoom.get(recorded).factor]).toEqual([1, 3]);
});

test('carried-over fields and session state survive another run, and subscribers hear of the reset', async () => {
  const { session } = await zoomedSession();
  const options = runState({ zoom: 1, seenIn: '' }, (_state, open) => ({ seenIn: open.scenario().name }));
  const heartbeats = sessionState({ shown: false });
  options.set(session, { zoom: 4 });
  heartbeats.set(session, { shown: true });
  const listener = vi.fn();
  options.subscribe(session, listener);
  await session.openPreset('figure-8');
  expect([options.get(session), heartbeats.get(session)]).toEqual([{ zoom: 1, seenIn: 'figure-8' }, { shown: true }]);
  expect(listener).toHaveBeenCalledOnce();
});

test('a change that leaves every field as it is calls no listener', async () => {
  const { session } = await zoomedSession();
  const listener = vi.fn();
  zoom.subscribe(session, listener);
  zoom.set(session, { factor: 2 });
  zoom.set(session, ({ factor }) => ({ factor }));
  expect(listener).not.toHaveBeenCalled();
  zoom.set(session, { factor: 3 });
  expect(listener).toHaveBeenCalledOnce();
});
