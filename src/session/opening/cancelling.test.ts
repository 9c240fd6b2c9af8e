/** Whatever takes long can be left: it says how far it is, and a newer wish ends it. */
import { expect, test } from 'vitest';
import { beginTestSession, openTestSession, slowScheduler } from '../session.testkit.ts';
import type { Session } from '../session.ts';
import type { Opening } from '../state/store.ts';

const STEPS = 200_000;
const LONG = `#leader-crash?step=${STEPS}`;

/** Resolves as soon as something has taken long for some steps. */
function takingLong({ store }: Session): Promise<Opening> {
  return new Promise((resolve) => {
    const stop = store.subscribe(({ opening }) => {
      if (opening === null || opening.made < 8) return;
      stop();
      resolve(opening);
    });
  });
}

test('a link that takes long says its name and how far it is, and stops where a person wants it', async () => {
  const { session } = await openTestSession({ scheduler: slowScheduler() });
  const opened = session.openLink(LONG);
  expect(await takingLong(session)).toEqual({ name: 'leader-crash', made: 8, of: STEPS });
  session.stopOpening();
  await opened;
  const { name, head, cursor, opening, status } = session.store.getState();
  expect({ name, cursor, opening, status }).toEqual({ name: 'leader-crash', cursor: head, opening: null, status: 'ready' });
  expect(head).toBeLessThan(20);
  await session.undo();
  expect(session.store.getState()).toMatchObject({ name: 'calm-election' });
});

test('a newer wish ends the one that takes long, and those that wait behind it', async () => {
  const { session } = await openTestSession({ scheduler: slowScheduler() });
  void session.openLink(LONG);
  void session.openLink(LONG);
  await takingLong(session);
  await session.openPreset('split-vote');
  expect(session.store.getState()).toMatchObject({ name: 'split-vote', status: 'ready', opening: null });
  await session.undo();
  expect(session.store.getState()).toMatchObject({ name: 'calm-election', canUndo: false });
});

test('an undo or an act in the past that is stopped on its way changes nothing', async () => {
  const { session } = await openTestSession({ scheduler: slowScheduler() });
  await session.openLink('#calm-election?step=60');
  await session.openLink('#leader-crash?step=60');
  const { acts, head } = session.store.getState();
  session.seek(30);
  for (const begin of [() => session.undo(), () => session.act({ type: 'crash', node: 2 }), () => session.fork()]) {
    const done = begin();
    await Promise.race([takingLong(session), done]);
    session.stopOpening();
    await done;
    expect(session.store.getState()).toMatchObject({ name: 'leader-crash', acts, head, status: 'ready' });
  }
});

test('a run that was stopped before all its acts were done stays whole as a branch', async () => {
  const { session } = await openTestSession({ scheduler: slowScheduler() });
  await session.openLink('#leader-crash?step=60');
  const whole = session.store.getState();
  const link = await session.share();
  await session.openPreset('calm-election');
  const opened = session.openLink(link);
  await takingLong(session);
  session.stopOpening();
  await opened;
  expect(session.store.getState().acts).toBeLessThan(whole.acts);
  const [branch] = session.branches();
  if (branch !== undefined) await session.switchTo(branch);
  expect(session.store.getState()).toMatchObject({ name: whole.name, acts: whole.acts, head: whole.head });
});

test('while a first link takes long, its own cluster stands there and no other', async () => {
  const { session } = beginTestSession({ fragment: LONG, scheduler: slowScheduler() });
  await takingLong(session);
  expect(session.store.getState()).toMatchObject({ name: 'leader-crash', status: 'opening', cursor: 0 });
  expect(session.frame(0).nodes).toHaveLength(session.setup().voters);
  session.stopOpening();
  await session.settled();
  expect(session.store.getState()).toMatchObject({ name: 'leader-crash', status: 'ready' });
});

test.each(['pause', 'next', 'nextMoment', 'stepToKeyEvent'])('%s does not cut an opening short', async (method) => {
  const fragment = '#leader-crash';
  const { session: undisturbed } = await openTestSession({ fragment });
  const { session } = beginTestSession({ fragment, scheduler: slowScheduler() });
  await takingLong(session);
  await session[method](1);
  await session.idle();
  expect(session.scenario()).toEqual(undisturbed.scenario());
  expect(session.branches()).toEqual([]);
});
