import { expect, test } from 'vitest';
import { memoryStorage, openTestSession, type TestSession } from '../session.testkit.ts';
import type { Session } from '../session.ts';

const EARLY = { frame: 40, name: 'Early', note: 'Before the change.' };
const LATE = { frame: 90, name: 'Late', note: 'Beyond the steps that have been played.' };
const namesIn = (session: Session): string[] => session.bookmarks.list().map(({ name }) => name);

/** Opens a run with two scenes, and gives a command between them. */
async function changedRun(storage = memoryStorage()): Promise<TestSession> {
  const testSession = await openTestSession({ fragment: '#calm-election?step=58', storage });
  testSession.session.bookmarks.replace([EARLY, LATE]);
  await testSession.session.act({ type: 'crash', node: 1 });
  return testSession;
}

test('a changed run and its link have only the scenes before the change', async () => {
  const { session } = await changedRun();
  expect(session.bookmarks.list()).toEqual([EARLY]);
  const receiver = await openTestSession({ fragment: await session.share() });
  expect(receiver.session.bookmarks.list()).toEqual([EARLY]);
});

test('Undo and Redo bring back each run’s own scenes, and keep the edits of shared ones', async () => {
  const { session } = await changedRun();
  session.bookmarks.put({ frame: 40, name: 'Renamed' });
  session.bookmarks.put({ frame: 59, name: 'Crash' });
  await session.undo();
  expect(namesIn(session)).toEqual(['Renamed', 'Late']);
  await session.redo();
  expect(namesIn(session)).toEqual(['Renamed', 'Crash']);
});

test('the branch has the later scenes, also after many other branches and a reload', async () => {
  const storage = memoryStorage();
  const { session, address } = await changedRun(storage);
  for (let value = 0; value < 12; value += 1) {
    await session.act({ type: 'request', node: 3, op: { type: 'put', key: 'x', value: `${value}` } });
    session.seek(59);
  }
  await session.settled();
  session.dispose();
  const reloaded = (await openTestSession({ fragment: address.read(), storage })).session;
  expect(namesIn(reloaded)).toEqual(['Early']);
  await reloaded.switchTo(reloaded.branches().at(-1));
  expect(reloaded.bookmarks.list()).toEqual([EARLY, LATE]);
});

test('a scene survives when the commands around it can no longer be redone', async () => {
  const { session } = await changedRun();
  session.bookmarks.put({ frame: 70, name: 'After the crash' });
  await session.act({ type: 'crash', node: 2 });
  await session.undo();
  await session.undo();
  await session.act({ type: 'crash', node: 4 });
  const names = session.branches().flatMap(({ revision }) => revision.bookmarks.map(({ name }) => name));
  expect(names).toEqual(expect.arrayContaining(['After the crash', 'Late']));
});

test('a fork leaves the scenes of the removed commands behind', async () => {
  const { session } = await changedRun();
  session.bookmarks.put({ frame: 59, name: 'Crash' });
  session.seek(30);
  await session.fork();
  expect(namesIn(session)).toEqual(['Early']);
});
