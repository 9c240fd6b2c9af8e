import { expect, test } from 'vitest';
import { openDesk } from '#testkit/session/session';
import { lostWriteIn } from '#view/step';
import { heldStep } from './held-step.ts';

/** Plays at Auto speed with steady writes, and heals a partition so that the old leader's write is discarded. */
async function playToDiscardedWrite() {
  const desk = await openDesk({ fragment: '#calm-election?step=60', breath: { millis: () => 0, pause: () => Promise.resolve() } });
  const { session } = desk;
  await session.act({ type: 'write-every', micros: 50_000 }, { type: 'partition', groups: [[3], [1, 2, 4, 5]] });
  await session.runUntil({ name: 'writes', happens: (_previous, { steady }) => steady.acknowledged === 2 });
  await session.act({ type: 'heal-all' });
  session.setPlay({ byMeaning: true });
  session.play();
  const loss = () => {
    const { telling, cursor } = session.store.getState();
    return telling.moment === null ? undefined : lostWriteIn(session, telling.moment, cursor);
  };
  for (let frames = 0; frames < 2_000 && loss() === undefined; frames += 1) await desk.pass(16);
  return { ...desk, loss: loss() };
}

test('Pause returns to a discarded write while its headline is held', async () => {
  const { session, pass, loss } = await playToDiscardedWrite();
  await pass(2_000);
  expect(session.store.getState().cursor).toBeGreaterThan(loss);
  expect(heldStep(session, session)).toBe(loss);
});

test('Pause keeps the picture once the headline has expired', async () => {
  const { session, pass, loss } = await playToDiscardedWrite();
  await pass(10_000);
  const { cursor, telling } = session.store.getState();
  expect([heldStep(session, session), telling.heldSince]).toEqual([undefined, null]);
  expect(cursor).toBeGreaterThan(loss);
});

test('Pause never goes back beyond the step at which playback started', async () => {
  const { session, pass, loss } = await playToDiscardedWrite();
  await session.runTo(loss + 3);
  session.play();
  await pass(32);
  expect(heldStep(session, session) ?? session.store.getState().cursor).toBeGreaterThanOrEqual(loss + 3);
});

test.each(['vote', 'win', 'store', 'commit'])(
  'Pause under the headline of a %s returns to that event, not to a later one',
  async (type) => {
    const fragment = type === 'vote' ? '#calm-election' : '#log-replication';
    const { session, pass } = await openDesk({ fragment, breath: { millis: () => 0, pause: () => Promise.resolve() } });
    session.seek(5);
    session.setPlay({ byMeaning: true });
    session.play();
    const hasMovedOn = ({ telling: { moment }, cursor }) => moment?.type === type && cursor > moment.frame;
    for (let frames = 0; frames < 4_000 && !hasMovedOn(session.store.getState()); frames += 1) await pass(16);
    const { moment } = session.store.getState().telling;
    expect([moment.type, heldStep(session, session)]).toEqual([type, moment.frame]);
  },
);
