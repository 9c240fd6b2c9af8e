import { expect, test } from 'vitest';
import { DEFAULT_SETUP, type Frame, initialNodeView } from '#sim';
import { RecordedSession } from './recorded-session.ts';

const SECOND = 1_000_000;

/** One node that becomes leader after two hours, and is followed by nothing for one more. */
function recorded() {
  let tick: (realMillis: number) => void = () => undefined;
  const view = { ...initialNodeView(1), health: 'up', incarnation: 1 } as const;
  const frame = (number: number, time: number, state: 'StateFollower' | 'StateLeader'): Frame => ({
    number,
    time,
    event: number === 0 ? { type: 'origin' } : { type: 'line', node: 1 },
    nodes: [{ ...view, state, term: number }],
    told: `line ${number}`,
    ...{ flights: [], links: [], calls: [], facts: [], violations: [], hash: 0 },
  });
  const session = new RecordedSession(
    {
      name: 'last night',
      setup: { ...DEFAULT_SETUP, voters: 1 },
      frames: [frame(0, 0, 'StateFollower'), frame(1, 7_200 * SECOND, 'StateLeader'), frame(2, 10_800 * SECOND, 'StateLeader')],
    },
    (callback) => {
      tick = callback;
      return () => undefined;
    },
  );
  return { session, pass: (seconds: number) => Array.from({ length: seconds * 50 }, () => tick(20)) };
}

test('time moves through it as through any run, and hours without an event pass in seconds', async () => {
  const { session, pass } = recorded();
  expect(session.store.getState()).toMatchObject({ status: 'ready', cursor: 0, head: 2, name: 'last night' });
  session.play();
  pass(12);
  expect(session.store.getState().cursor).toBeGreaterThanOrEqual(1);
  session.previous();
  expect(session.store.getState()).toMatchObject({ cursor: 0, playing: false });
  await session.nextMoment();
  expect(session.frame(session.store.getState().cursor).told).toBe('line 1');
  session.seek(session.frameAt(9_000 * SECOND));
  expect(session.store.getState().cursor).toBe(1);
});

test('what needs a simulation is refused, and changes nothing', async () => {
  const { session } = recorded();
  for (const act of [session.act, session.fork, session.undo, session.reseed, session.openPreset]) {
    session.dismissNotice();
    await act.call(session);
    expect(session.store.getState()).toMatchObject({ notice: { code: 'recorded' }, cursor: 0, head: 2 });
  }
  expect(await session.preview()).toBeUndefined();
  expect(session.branches()).toEqual([]);
});
