import { expect, test } from 'vitest';
import { allowsCommand, printScenarioFile, readScenarioFile, runScenarioFile } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession } from './session.testkit.ts';

async function manualSession() {
  const { session } = await openTestSession({ fragment: '#leader-crash?step=5' });
  await session.act({ type: 'manual', on: true });
  await session.act({ type: 'timeout', node: 2 });
  return session;
}

const shown = (session) => session.frame(session.store.getState().cursor);
const play = (text) => runScenarioFile(readScenarioFile(text).file, WITH_PROGRAMS);

test('the switch drops the later commands of the scenario', async () => {
  expect((await manualSession()).scenario().acts.map(({ command }) => command.type)).toEqual(['manual', 'timeout']);
});

test('a command shows its last event, and one undo takes it back', async () => {
  const session = await manualSession();
  const before = shown(session).hash;
  await session.act({ type: 'deliver-all' });
  expect(shown(session).nodes.map(({ lead, commit }) => [lead, commit])).toEqual(Array(5).fill([2, 1]));
  await session.undo();
  expect(shown(session).hash).toBe(before);
});

test('a step back skips the disk write and the command of a delivery', async () => {
  const session = await manualSession();
  const before = shown(session);
  await session.act({ type: 'deliver', message: before.flights[0].id });
  await session.stepToKeyEvent(-1);
  expect(shown(session).number).toBe(before.number);
});

test('a step at the end gives no notice', async () => {
  const session = await manualSession();
  await session.next();
  expect(session.store.getState().notice).toBeNull();
});

test('a printed run keeps a command that interrupted deliver-all', async () => {
  const session = await manualSession();
  const { number } = shown(session);
  await session.act({ type: 'deliver-all' });
  session.seek(number + 3);
  await session.act({ type: 'drop-all' });
  expect(play(printScenarioFile({ scenario: session.scenario() })).frames.at(-1).hash).toBe(shown(session).hash);
});

test('an etcd cluster refuses the mode by name', () => {
  expect(play('scenario: a\ncluster:\n  etcd: on\nsteps:\n  manual on\n').trouble).toMatchObject({
    code: 'no-manual-mode',
    found: 'manual',
  });
});

test('regions refuse the mode', async () => {
  const { session } = await openTestSession({ fragment: '#two-regions?step=40' });
  await session.act({ type: 'manual', on: true });
  expect(shown(session).event.note).toBe('no-manual-mode');
});

test('a challenge allows the mode only by name', () => {
  const allows = (may) => allowsCommand({ may }, { type: 'manual', on: true });
  expect([undefined, ['crash'], ['manual']].map(allows)).toEqual([false, false, true]);
});
