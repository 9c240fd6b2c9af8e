import { expect, test } from 'vitest';
import { openTestSession, slowScheduler, testPool, testScheduler } from '../session.testkit.ts';
import type { NodePool } from '../workers/machines.ts';

/** Plays at its fastest on machines that give one answer in each animation frame; `picture` lets one such frame pass. */
async function playOnSlowMachines(isAutoSpeed: boolean) {
  const quick = testPool();
  const waiting: (() => void)[] = [];
  const pool: NodePool = {
    ...quick,
    bringUp: async (...what) => {
      const host = (await quick.bringUp(...what)) ?? expect.unreachable();
      return { ...host, handle: (input) => new Promise<void>((answer) => waiting.push(answer)).then(() => host.handle(input)) };
    },
  };
  const { session, draw } = await openTestSession({ pool, scheduler: { ...testScheduler, millis: () => 0 } });
  session.setSpeed(10_000_000);
  session.setPlay({ isAutoSpeed, tempo: 100 });
  session.play();
  const picture = async () => {
    waiting.shift()?.();
    await testScheduler.pause();
    draw();
    return session.store.getState();
  };
  return { session, picture };
}

test('while play waits for the machines, panels are drawn at every fourth animation frame; a pause shows the newest event', async () => {
  const { session, picture } = await playOnSlowMachines(false);
  const shown = new Set<number>();
  for (let i = 0; i < 43; i++) shown.add((await picture()).cursor);
  expect(shown.size).toBe(11);
  session.pause();
  expect(session.store.getState().cursor).toBeGreaterThan(Math.max(40, ...shown));
  session.dispose();
});

test('a headline never comes before its event is drawn, however slow the machines are', async () => {
  const { session, picture } = await playOnSlowMachines(true);
  const told = new Set<number>();
  for (let i = 0; i < 300; i++) {
    const { cursor, narration } = await picture();
    expect(narration.moment?.frame ?? 0).toBeLessThanOrEqual(cursor);
    told.add(narration.moment?.frame ?? 0);
  }
  expect(told.size).toBeGreaterThan(3);
  session.dispose();
});

test('quick presses reach the same key event as slow ones, and the run knows that it is being stepped', async () => {
  const presses = [1, 1, 1, 1, -1, 1, 1] as const;
  const [{ session: slow }, { session: quick }] = [await openTestSession(), await openTestSession()];
  for (const direction of presses) await slow.stepToKeyEvent(direction);
  await Promise.all(presses.map((direction) => quick.stepToKeyEvent(direction)));
  const { cursor, steppedFrom } = slow.store.getState();
  expect(slow.keyEvents().frames().slice(5)).toEqual([steppedFrom, cursor]);
  expect(quick.store.getState()).toMatchObject({ cursor, head: cursor, steppedFrom, isStepping: true });
  quick.play();
  expect(quick.store.getState()).toMatchObject({ steppedFrom: null, isStepping: false });
  for (const session of [slow, quick]) session.dispose();
});

test.each(['next', 'stepToKeyEvent'])('%s during a command in the past takes effect after that command', async (step) => {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=40', scheduler: slowScheduler() });
  const command = session.act({ type: 'crash', node: 1 });
  await testScheduler.pause();
  await Promise.all([session[step](1), command]);
  expect(session.store.getState().steppedFrom).toBe(41);
  session.dispose();
});

test('a step back waits for the steps forward that were requested before it', async () => {
  const { session } = await openTestSession();
  const start = session.store.getState().head;
  session.seek(start);
  for (let press = 0; press < 3; press++) void session.next();
  session.previous();
  await session.idle();
  expect(session.store.getState()).toMatchObject({ cursor: start + 2, head: start + 3 });
  session.dispose();
});
