import { expect, test } from 'vitest';
import { isSameRun } from './run/acts.ts';
import { memoryStorage, openTestSession, shown } from './session.testkit.ts';

async function changedSlide(storage = memoryStorage()) {
  const testSession = await openTestSession({ fragment: '#log-replication?step=70', storage });
  const { session } = testSession;
  const [scenario, slide] = [session.scenario(), shown(session).hash];
  session.setSlidePlace('playhead');
  await session.act({ type: 'crash', node: 2 });
  await session.runTo(90);
  const crashed = shown(session).hash;
  await session.act({ type: 'pause', node: 3 });
  const reload = async () => {
    await session.settled();
    session.dispose();
    return (await openTestSession({ fragment: testSession.address.read(), storage })).session;
  };
  return { session, scenario, slide, crashed, reload };
}

test('a command on a slide keeps the original and the place', async () => {
  const { session, scenario } = await changedSlide();
  expect(session.store.getState().original).toEqual({ scenario, step: 70, bookmarks: [] });
});

test('a command in the laboratory keeps no original', async () => {
  const { session } = await openTestSession({ fragment: '#log-replication?step=70' });
  await session.act({ type: 'crash', node: 2 });
  expect(session.store.getState().original).toBeNull();
});

test('after a reload, Back to the slide opens the whole original at its place', async () => {
  const { scenario, slide, reload } = await changedSlide();
  const session = await reload();
  await session.backToSlide();
  expect([isSameRun(session.scenario(), scenario), shown(session).hash, session.store.getState().original]).toEqual([true, slide, null]);
});

test('after a reload, Undo takes back the commands one by one', async () => {
  const { slide, crashed, reload } = await changedSlide();
  const session = await reload();
  await session.undo();
  expect([shown(session).hash, session.store.getState().original?.step]).toEqual([crashed, 70]);
  await session.undo();
  expect([shown(session).hash, session.store.getState().original, session.store.getState().canUndo]).toEqual([slide, null, false]);
});

test('Undo after Back to the slide returns to the changed slide', async () => {
  const { session } = await changedSlide();
  const changed = shown(session).hash;
  await session.backToSlide();
  await session.undo();
  expect([shown(session).hash, session.store.getState().original?.step]).toEqual([changed, 70]);
});

test('a switched rule changes a slide, and another scenario ends it', async () => {
  const { session } = await openTestSession({ fragment: '#log-replication?step=70' });
  session.setSlidePlace(60);
  await session.changeCluster((cluster) => ({ ...cluster, brokenRules: ['M04'] }));
  expect(session.store.getState().original?.step).toBe(60);
  await session.openPreset('leader-crash');
  expect(session.store.getState().original).toBeNull();
});
