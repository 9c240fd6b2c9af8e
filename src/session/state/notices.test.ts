import { expect, test } from 'vitest';
import { BREAKPOINTS_KEPT } from '#scenario';
import { leaderOf } from '#sim';
import { openTestSession, testPool } from '../session.testkit.ts';

const codeOf = (session) => session.store.getState().notice?.code;
const write = (value) => ({ type: 'request', node: 3, op: { type: 'put', key: 'x', value } });

test.each([
  ['at the end of the run', 80],
  ['at an earlier step', 70],
])('an accepted command %s clears the notice about a refused one', async (_place, step) => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  session.seek(step);
  await session.act(write('v'.repeat(70)));
  expect(codeOf(session)).toBe('command-too-long');
  await session.act(write('v'));
  expect(session.store.getState()).toMatchObject({ acts: 1, notice: null });
});

test('a notice about a step leaves with that step', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  await session.fork();
  session.seek(80);
  expect(codeOf(session)).toBe('nothing-to-fork');
  await session.next();
  expect(codeOf(session)).toBeUndefined();
});

const NEVER = { name: 'term', happens: () => false };

async function crashAll(session) {
  for (const { id } of session.frame(80).nodes) await session.act({ type: 'crash', node: id });
}

async function holdMessage(session) {
  await session.runUntil({ name: 'flight', happens: (_, frame) => frame.flights.length > 0 });
  await session.act({ type: 'hold', message: session.frame(session.store.getState().cursor).flights[0].id });
}

async function crashLeaderBeforeBreakpoint(session) {
  session.breakpoints.add({ type: 'term', term: 2 });
  await session.act({ type: 'crash', node: leaderOf(session.frame(80)).id });
}

test.each([
  ['quiet', crashAll, (session) => session.runUntil(NEVER)],
  ['breakpoint', crashLeaderBeforeBreakpoint, (session) => session.runUntil(NEVER)],
  ['calm', () => {}, (session) => session.nextMoment()],
  ['no-key-event', holdMessage, (session) => session.nextMoment()],
  ['not-within', () => {}, (session) => session.runUntil({ ...NEVER, within: 100_000 })],
  ['not-before', () => {}, (session) => session.runBack(NEVER)],
])('the notice %s, with which a search ends, leaves after a step back', async (code, prepare, search) => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  await prepare(session);
  await search(session);
  expect(codeOf(session)).toBe(code);
  session.previous();
  expect(codeOf(session)).toBeUndefined();
});

test('the notice that a search back found nothing also leaves after a step forward', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  session.runBack(NEVER);
  expect(codeOf(session)).toBe('not-before');
  await session.next();
  expect(codeOf(session)).toBeUndefined();
});

test('the notice about a violation of safety leaves after a step back', async () => {
  const pool = testPool(undefined, (_id, output) => ({ ...output, node: { ...output.node, state: 'StateLeader' } }));
  const { session, pass } = await openTestSession({ pool });
  session.setSpeed(1_000_000);
  session.play();
  await pass(2_000);
  expect(codeOf(session)).toBe('violation');
  session.previous();
  expect(codeOf(session)).toBeUndefined();
});

test.each([
  ['back', (session) => session.previous()],
  ['forward', (session) => session.next()],
])('the notice about a violation of liveness leaves after a step %s', async (_direction, step) => {
  const { session } = await openTestSession({ fragment: '#deaf-leader?step=49' });
  await session.runUntil(NEVER);
  expect(codeOf(session)).toBe('liveness-violation');
  await step(session);
  expect(codeOf(session)).toBeUndefined();
});

test('the notice about too many bookmarks leaves when one is removed', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  for (let frame = 1; codeOf(session) === undefined; frame += 1) session.bookmarks.put({ frame, name: '' });
  expect(codeOf(session)).toBe('limit-bookmarks');
  session.bookmarks.remove(1);
  expect(codeOf(session)).toBeUndefined();
});

test('the notice about too many breakpoints stays when one is switched off, and leaves when one is removed', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  for (let term = 0; term <= BREAKPOINTS_KEPT; term += 1) session.breakpoints.add({ type: 'term', term });
  const [{ id }] = session.breakpoints.list();
  session.breakpoints.change(id, { on: false });
  expect(codeOf(session)).toBe('limit-breakpoints');
  session.breakpoints.remove(id);
  expect(codeOf(session)).toBeUndefined();
});
