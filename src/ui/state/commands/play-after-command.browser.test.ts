import { expect, test } from 'vitest';
import '#testkit/page-features';
import { openTestSession } from '#testkit/session/session';
import { stepBy } from '../../actions/time/step-kind.ts';
import { toggleMoreDetail } from '../layout.ts';
import { stageScene } from '../stage-scene.ts';
import { giveCommand } from './allowed-commands.ts';

const WRITE = { type: 'request', node: 3, op: { type: 'put', key: 'x', value: '7' } };
const READ = { type: 'request', node: 1, op: { type: 'get', key: 'x' } };
const TYPED = { type: 'run', node: 1, line: 'etcdctl get x' };

async function playsAfter(prepare, command = WRITE, fragment = '#calm-election?step=60') {
  const { session } = await openTestSession({ fragment });
  await prepare(session);
  await session.idle();
  expect(await giveCommand(session, command)).toBe(true);
  const { playing } = session.store.getState();
  session.dispose();
  return playing;
}

const afterPlay = (move) => (session) => {
  session.play();
  return move(session);
};
const present = (session) => stageScene.set(session, { playsAfterCommands: false });

test.each([
  ['a link', () => {}, true],
  ['a dialog has paused playback', afterPlay((session) => session.pause()), true],
  ['Undo', (session) => giveCommand(session, WRITE).then(() => session.undo()), true],
  ['Pause', afterPlay((session) => session.freeze()), false],
  ['a click on a message of a paused run', (session) => session.freeze(), false],
  ['a step', (session) => session.stepToKeyEvent(-1), false],
  ['a step to the previous commit', (session) => stepBy(session, 'commit', 'back'), false],
  ['a move on the timeline', (session) => session.seek(55), false],
  ['a switch to Manual', (session) => giveCommand(session, { type: 'manual', on: true }), false],
  ['entering Present', present, false],
  ['Play in Present', afterPlay(present), true],
  ['opening a lesson', (session) => stageScene.set(session, { isGuided: true }), false],
  ['opening a challenge', (session) => stageScene.set(session, { isGuided: true, challengeRule: () => true }), true],
])('after %s, a command follows the rule', async (_, prepare, plays) => {
  expect(await playsAfter(prepare)).toBe(plays);
});

test('with More detail, a command does not start playback', async () => {
  toggleMoreDetail();
  try {
    expect(await playsAfter(() => {})).toBe(false);
  } finally {
    toggleMoreDetail();
  }
});

test('the etcd terminal gets its answer in Present too, unless the user has paused', async () => {
  expect(await playsAfter(present, TYPED, '#etcd-put?step=150')).toBe(true);
  expect(await playsAfter((session) => session.freeze(), TYPED, '#etcd-put?step=150')).toBe(false);
});

test('a GET in raftexample needs no playback, but a PUT does', async () => {
  expect(await playsAfter(() => {}, READ, '#raftexample?step=60')).toBe(false);
  expect(await playsAfter(() => {}, WRITE, '#raftexample?step=60')).toBe(true);
});
