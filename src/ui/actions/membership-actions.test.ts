import { expect, test, vi } from 'vitest';
import { LocalRun, NEW_CLUSTER, NEW_REGIONS } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession } from '#testkit/session/session';
import { EN } from '#view/text';
import { isAllowed } from '../state/allowed-commands.ts';
import { isEnabled, runAction } from './action.ts';
import { ADD_SERVER, MEMBERSHIP_ACTIONS } from './membership-actions.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

/** Node 1 leads, node 4 is a learner unless the options say otherwise, and the commands have had their effect. */
function clusterWith(options, ...commands) {
  const setup = { ...NEW_CLUSTER, voters: 3, learners: 1, firstTimeouts: [155, 295, 295], ...options };
  const run = new LocalRun(setup, 2, WITH_PROGRAMS);
  while (run.head.time < 1_000_000) run.step();
  for (const command of commands) run.act(command);
  return (node) => {
    const allows = (command) => isAllowed(command, setup, null);
    const context = { session: { setup: () => setup }, state: { access: 'write' }, frame: run.head, node, allows };
    return MEMBERSHIP_ACTIONS.filter(({ fits }) => fits(context)).map(
      (action) => action.label(EN).split(' ', 3).join(' ') + (isEnabled(action, context) ? '' : `: ${action.whyNot(context)}`),
    );
  };
}

const [DEMOTE, REMOVE, SERVER] = ['Demote to learner', 'Remove from the', 'Add a new'];

test('a node’s menu offers the changes that fit its role', () => {
  expect([1, 2, 4, 5].map(clusterWith({}, { type: 'add-machine' }))).toEqual([
    [DEMOTE, REMOVE, SERVER],
    [DEMOTE, REMOVE],
    ['Promote to voter', REMOVE],
    ['Add as a', 'Add as a'],
  ]);
});

test.each([
  ['the paper’s algorithm', { algorithm: 'paper', learners: 0 }, [`${REMOVE}: noMembership`]],
  ['etcd', { etcd: true }, [REMOVE]],
  ['raftexample', { raftexample: true }, [REMOVE, SERVER]],
  ['regions', { ...NEW_REGIONS, learners: 0, regions: [{ from: 'a', on: [1, 2, 3] }] }, [DEMOTE, REMOVE]],
  ['one voter', { voters: 1, firstTimeouts: [] }, [`${DEMOTE}: lastVoter`, `${REMOVE}: lastVoter`, SERVER]],
])('the leader’s changes with %s', (_, options, items) => {
  expect(clusterWith(options)(1)).toEqual(items);
});

test('without a leader, a change says that it needs one', () => {
  expect(clusterWith({}, { type: 'crash', node: 1 })(4)).toEqual(['Promote to voter: noLeader', `${REMOVE}: noLeader`]);
});

test('Add a new server starts a node and proposes it as a learner, in one undo step', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=100' });
  const state = session.store.getState();
  const page = { giveCommand: (_, ...commands) => session.tryAct(...commands) };
  runAction(ADD_SERVER, { session, state, frame: session.frame(state.cursor), allows: () => true, page });
  await session.settled();
  expect(session.scenario().acts.map(({ command }) => command)).toMatchObject([
    { type: 'add-machine' },
    { type: 'conf-change', changes: [{ type: 'ConfChangeAddLearnerNode', nodeId: 6 }] },
  ]);
  await session.undo();
  expect(session.scenario().acts).toEqual([]);
});
