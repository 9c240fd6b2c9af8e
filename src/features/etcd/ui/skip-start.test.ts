import { expect, test } from 'vitest';
import { lastIndexOf, leaderOf } from '#sim';
import { openTestSession } from '#testkit/session/session';
import { skipStart } from './skip-start.ts';

async function runLine(session, node, line) {
  await skipStart(session);
  await session.act({ type: 'run', node, line });
  session.play();
}

async function openNewCluster(seed) {
  const testSession = await openTestSession({ fragment: '#etcd-put', scheduler: { millis: () => 0, pause: () => Promise.resolve() } });
  await testSession.session.openScenario({ ...testSession.session.scenario(), name: 'new', seed, acts: [] }, undefined);
  testSession.session.setPlay({ isAutoSpeed: true });
  return testSession;
}

const shownFrame = (session) => session.frame(session.store.getState().cursor);

/** Returns the seconds of playback until node 1 has applied the put, and the number of entries that were appended meanwhile. */
async function put({ session, pass }, revision) {
  await runLine(session, 1, `etcdctl put key ${revision}`);
  const lastIndex = () => lastIndexOf(shownFrame(session).nodes[0].log);
  const before = lastIndex();
  let seconds = 0;
  for (; shownFrame(session).nodes[0].server.revision < revision && seconds < 60; seconds += 0.016) await pass(16);
  return { seconds, entries: lastIndex() - before };
}

test.each([1, 2, 3, 4])('with seed %i, a new cluster answers its first put about as soon as its second', async (seed) => {
  const testSession = await openNewCluster(seed);
  const first = await put(testSession, 2);
  const second = await put(testSession, 3);
  expect(first.entries).toBe(1);
  expect(first.seconds).toBeLessThan(1.5 * second.seconds);
});

test('the start stays in the run', async () => {
  const { session } = await openNewCluster(1);
  await runLine(session, 1, 'etcdctl put a 1');
  const [{ after }] = session.scenario().acts;
  expect(leaderOf(session.frame(0))).toBeUndefined();
  expect(leaderOf(session.frame(after))).toBeDefined();
});

test('a user who steps by hand gives the command at the step shown', async () => {
  const { session } = await openNewCluster(1);
  await session.next();
  const { number } = shownFrame(session);
  await runLine(session, 1, 'etcdctl put a 1');
  expect(shownFrame(session).number).toBe(number + 1);
});
