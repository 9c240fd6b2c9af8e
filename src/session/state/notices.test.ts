import { expect, test } from 'vitest';
import { openTestSession } from '../session.testkit.ts';
import { notify } from './store.ts';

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

test('a command keeps the notice that the run is not kept', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  notify(session.store, 'run-not-kept', '');
  await session.act(write('v'));
  expect(session.store.getState()).toMatchObject({ acts: 1, notice: { code: 'run-not-kept' } });
});

test.each([
  ['Play', (session) => session.play()],
  ['Undo', (session) => session.undo()],
  ['a search forward', (session) => session.runUntil({ name: 'event', happens: () => true })],
  ['a search back', (session) => session.runBack({ name: 'event', happens: () => true })],
])('%s keeps the notice that the run is not kept', async (_name, move) => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  await session.act(write('v'));
  notify(session.store, 'run-not-kept', '');
  await move(session);
  expect(codeOf(session)).toBe('run-not-kept');
});

test('a notice about a step leaves with that step', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  await session.fork();
  session.seek(80);
  expect(codeOf(session)).toBe('nothing-to-fork');
  await session.next();
  expect(codeOf(session)).toBeUndefined();
});

test('the cluster is no longer called idle at an earlier step', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=80' });
  for (const { id } of session.frame(80).nodes) await session.act({ type: 'crash', node: id });
  await session.runUntil({ name: 'term', happens: () => false });
  expect(codeOf(session)).toBe('quiet');
  session.seek(80);
  expect(codeOf(session)).toBeUndefined();
});

test.each([
  ['back', (session) => session.previous()],
  ['forward', (session) => session.next()],
])('the notice about a violation leaves after a step %s', async (_direction, step) => {
  const { session } = await openTestSession({ fragment: '#deaf-leader?step=49' });
  await session.runUntil({ name: 'term', happens: () => false });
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
