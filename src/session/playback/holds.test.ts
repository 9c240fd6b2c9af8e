/** Time stands still at the decisive events, with a controlled clock. */
import { expect, test } from 'vitest';
import { leaderOf } from '#sim';
import { openTestSession } from '../session.testkit.ts';
import { HOLD_SECONDS } from './holds.ts';

const PICTURE = 16;
const scheduler = { millis: () => 0, pause: () => Promise.resolve() };

/** Plays for so many seconds, and returns each hold with the frames and the times that it showed. */
async function holdsDuring({ session, pass }, seconds) {
  const holds = [];
  let wasStill = false;
  session.play();
  for (let millis = 0; millis < 1_000 * seconds; millis += PICTURE) {
    await pass(PICTURE);
    const { narration, cursor } = session.store.getState();
    if (narration.isStill && (!wasStill || holds.at(-1).moment.frame !== narration.moment.frame))
      holds.push({ moment: narration.moment, seconds: 0, frames: new Set(), times: new Set() });
    wasStill = narration.isStill;
    if (!wasStill) continue;
    holds.at(-1).seconds += PICTURE / 1_000;
    holds.at(-1).frames.add(cursor);
    holds.at(-1).times.add(session.now());
  }
  return holds;
}

async function openAtAutoSpeed(fragment) {
  const testSession = await openTestSession({ scheduler, fragment });
  testSession.session.setPlay({ isAutoSpeed: true });
  return testSession;
}

const typesOf = (holds) => holds.map(({ moment }) => moment.type);

function write({ session }, value) {
  const leader = leaderOf(session.frame(session.store.getState().cursor)).id;
  return session.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value } });
}

test('an election holds at its timeout, its first vote, its win and its first commit, each at the frame of its headline', async () => {
  const holds = await holdsDuring(await openAtAutoSpeed(), 16);
  expect(typesOf(holds)).toEqual(['candidate', 'vote', 'win', 'term-commit']);
  for (const { moment, seconds, frames, times } of holds) {
    expect([[...frames], times.size]).toEqual([[moment.frame], 1]);
    expect(seconds).toBeCloseTo(HOLD_SECONDS, 1);
  }
});

test('a write holds at its request, its first copy and its commit, but a third write in a row does not', async () => {
  const testSession = await openAtAutoSpeed('#calm-election?step=60');
  const types = [];
  for (const value of '123') {
    await write(testSession, value);
    types.push(typesOf(await holdsDuring(testSession, 9)));
  }
  expect(types).toEqual([['write', 'store', 'commit'], ['write', 'store', 'commit'], []]);
});

test('a command ends a hold at once', async () => {
  const testSession = await openAtAutoSpeed('#calm-election?step=60');
  await write(testSession, '1');
  expect(typesOf(await holdsDuring(testSession, 0.5))).toEqual(['write']);
  await testSession.session.act({ type: 'crash', node: 1 });
  expect(typesOf(await holdsDuring(testSession, 0.1))).toEqual(['crash']);
});

test('a large cluster holds at a fault, but not at each write', async () => {
  const types = typesOf(await holdsDuring(await openAtAutoSpeed('#twenty-five'), 11));
  expect(types).toEqual(['crash', 'partition']);
});

test('a fixed speed does not hold', async () => {
  const testSession = await openTestSession({ scheduler });
  testSession.session.setPlay({ isAutoSpeed: false });
  expect(await holdsDuring(testSession, 6)).toEqual([]);
  expect(testSession.session.store.getState().cursor).toBeGreaterThan(7);
});
