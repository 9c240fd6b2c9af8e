import { expect, test, vi } from 'vitest';
import { RecordedSession } from '#session';
import { leaderOf } from '#sim';
import { openTestSession } from '#testkit/session/session';
import { EN, fetchChinese } from '#view/text';
import { actionStatus, runAction } from './action.ts';
import { NODE_MENU } from './node-actions.ts';
import { ACTION_IDS, SHORTCUTS } from './shortcuts.ts';
import { STAGE_ACTIONS } from './stage-actions.ts';

function contextOf(session, node, allows = () => true) {
  const state = session.store.getState();
  return {
    session,
    state,
    frame: session.frame(state.cursor),
    node,
    allows,
    page: { isGradedLessonOpen: () => false, canSkipToOutcome: () => true, perform: (_, command) => session.act(command) },
  };
}

async function electedCluster() {
  const { session } = await openTestSession({ fragment: '#calm-election?step=100' });
  const leader = leaderOf(contextOf(session).frame).id;
  return { session, leader, follower: leader === 1 ? 2 : 1 };
}

test('the ids that stored key bindings name still exist', () => {
  // Keys with Alt could never be changed, so no stored binding names the actions of the former layouts.
  const released =
    `play next previous nextOfKind previousOfKind nextDelivery previousDelivery nextTerm previousTerm nextCommit previousCommit
    start end goTo slower faster breakpoint breakpoints bookmark fork compare undo redo node crash timeout freeze transfer snapshot client lasso
    healAll nextMessage previousMessage drop duplicate hold why whyNot views heartbeats fit inside scenarios present palette help deselect`.split(
      /\s+/,
    );
  expect(ACTION_IDS).toEqual(expect.arrayContaining(released));
});

test('every shortcut has a label of its own in both languages', async () => {
  for (const text of [EN, await fetchChinese()]) {
    expect(new Set(ACTION_IDS.map((id) => SHORTCUTS[id].label(text))).size).toBe(ACTION_IDS.length);
  }
});

test('an action applies by the state of its node', async () => {
  const { session, leader, follower } = await electedCluster();
  const enabled = (node) =>
    ['crash', 'freeze', 'timeout', 'transfer', 'snapshot', 'healAll', 'drop', 'undo'].filter(
      (id) => actionStatus(SHORTCUTS[id], contextOf(session, node)) === 'enabled',
    );
  expect(enabled(undefined)).toEqual([]);
  expect(enabled(leader)).toEqual(['crash', 'freeze', 'snapshot']);
  expect(enabled(follower)).toEqual(['crash', 'freeze', 'timeout', 'transfer', 'snapshot']);
  runAction(SHORTCUTS.crash, contextOf(session, follower));
  await session.settled();
  expect(enabled(follower)).toEqual(['crash', 'undo']);
  expect(SHORTCUTS.crash.command(contextOf(session, follower))).toEqual({ type: 'restart', node: follower });
});

test('while a slide hides the run, only the keys that open a dialog work', async () => {
  const { session, follower } = await electedCluster();
  await session.act({ type: 'pause', node: follower });
  const context = { ...contextOf(session, follower), isRunHidden: true };
  expect(ACTION_IDS.filter((id) => actionStatus(SHORTCUTS[id], context) === 'enabled')).toEqual([
    'compare',
    'scenarios',
    'palette',
    'help',
  ]);
});

test('no action gives a command that is forbidden', async () => {
  const { session, follower } = await electedCluster();
  const context = contextOf(session, follower, ({ type }) => type === 'pause');
  expect([SHORTCUTS.crash, SHORTCUTS.freeze].map((action) => actionStatus(action, context))).toEqual(['forbidden', 'enabled']);
  for (const action of NODE_MENU.flat().filter((each) => 'command' in each)) runAction(action, context);
  runAction(SHORTCUTS.lasso, context);
  await session.settled();
  expect(session.scenario().acts.map(({ command }) => command)).toEqual([{ type: 'pause', node: follower }]);
});

test('a recording disables what would change the run, and nothing else', async () => {
  const { session } = await electedCluster();
  const recorded = new RecordedSession({ name: 'real', setup: session.setup(), frames: [session.frame(100)] }, () => () => {});
  const readOnly = ACTION_IDS.filter((id) => actionStatus(SHORTCUTS[id], contextOf(recorded, 1)) === 'read-only');
  expect(readOnly.join(' ')).toBe(
    'fork undo redo crash timeout freeze transfer snapshot lasso healAll deliver drop duplicate hold manual deliverAll dropAll',
  );
});

test('the search does not open over a graded question', async () => {
  const { session } = await openTestSession();
  const context = contextOf(session);
  const graded = { ...context, page: { isGradedLessonOpen: () => true } };
  expect([context, graded].map((each) => actionStatus(SHORTCUTS.palette, each))).toEqual(['enabled', 'not-applicable']);
  session.dispose();
});

test('writes that are given before the run has recorded the first get different values', async () => {
  const { session } = await electedCluster();
  const values = () => session.scenario().acts.map(({ command }) => command.op.value);
  for (let click = 0; click < 3; click += 1) runAction(STAGE_ACTIONS.write, contextOf(session));
  await vi.waitFor(() => expect(values()).toHaveLength(3), { timeout: 30_000 });
  expect(values()).toEqual(['7', '8', '9']);
});

test('the leader’s own menu transfers the leadership to a voter that it can reach', async () => {
  const { session, leader } = await electedCluster();
  const [down, cutOff, successor] = [1, 2, 3, 4, 5].filter((id) => id !== leader);
  await session.act({ type: 'crash', node: down }, { type: 'cut', from: leader, to: cutOff, both: true });
  const context = contextOf(session, leader);
  const items = NODE_MENU.flat().filter((action) => action.fits?.(context) && /^Transfer/.test(action.menuLabel?.(EN, context)));
  expect(items.map((action) => [action.menuLabel(EN, context), action.command(context)])).toEqual([
    [`Transfer leadership to node ${successor}`, { type: 'transfer-leader', node: leader, to: successor }],
  ]);
});
