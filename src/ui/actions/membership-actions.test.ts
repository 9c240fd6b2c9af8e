import { expect, test, vi } from 'vitest';
import { LocalRun, NEW_CLUSTER, NEW_REGIONS } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession } from '#testkit/session/session';
import { EN } from '#view/text';
import { isAllowed } from '../state/commands/allowed-commands.ts';
import { isEnabled, runAction } from './action.ts';
import { ADD_SERVER, MEMBERSHIP_ACTIONS } from './membership-actions.ts';
import { FAULT_ACTIONS, STAGE_ACTIONS } from './stage-actions.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

/** Node 1 leads, node 4 is a learner unless the options say otherwise, and the commands have had their effect. A number is a wait. */
function contextAfter(options, ...commands) {
  const setup = { ...NEW_CLUSTER, voters: 3, learners: 1, firstTimeouts: [155, 295, 295], ...options };
  const run = new LocalRun(setup, 2, WITH_PROGRAMS);
  for (const command of [1_000_000, ...commands]) {
    if (typeof command !== 'number') run.act(command);
    else for (const end = run.head.time + command; run.head.time < end;) run.step();
  }
  const allows = (command) => isAllowed(command, setup, null);
  const session = { setup: () => setup, scenario: () => ({ acts: [], cluster: setup }), store: { getState: () => ({ region: 1 }) } };
  return { session, state: { access: 'write' }, frame: run.head, allows };
}

function clusterWith(options, ...commands) {
  const shared = contextAfter(options, ...commands);
  return (node) => {
    const context = { ...shared, node };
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

const removal = (nodeId, transition = 'ConfChangeTransitionAuto') => ({
  type: 'conf-change',
  node: 1,
  changes: [{ type: 'ConfChangeRemoveNode', nodeId }],
  transition,
  v1: false,
});

test('a voter that is leaving a joint configuration is still a member', () => {
  expect(clusterWith({}, removal(3, 'ConfChangeTransitionJointExplicit'), 100_000)(3)).toEqual([DEMOTE, REMOVE]);
});

test('with an etcd server, a change that it would refuse is disabled with its reason', () => {
  const put = { type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } };
  const behind = [{ type: 'crash', node: 4 }, put, put, put, 100_000];
  expect(clusterWith({ etcd: true })(4)).toEqual(['Promote to voter', REMOVE]);
  expect(clusterWith({ etcd: true }, ...behind)(4)).toEqual(['Promote to voter: learnerNotReady', REMOVE]);
  expect([1, 5].map(clusterWith({ etcd: true }, { type: 'add-machine' }))).toEqual([[REMOVE], ['Add as a: tooManyLearners', 'Add as a']]);
  const oneDown = clusterWith({ etcd: true }, { type: 'crash', node: 3 }, 1_000_000);
  expect([2, 3].map(oneDown)).toEqual([[`${REMOVE}: unhealthy`], [REMOVE]]);
});

test('Crash a follower and Write choose among the members', () => {
  expect(FAULT_ACTIONS.crashFollower.command(contextAfter({ learners: 0 }, removal(3), 100_000)).node).toBe(2);
  const withoutLeader = contextAfter({ learners: 0, stepDownOnRemoval: true }, removal(1), 50_000);
  expect(withoutLeader.frame.nodes.map(({ state }) => state)).not.toContain('StateLeader');
  expect(STAGE_ACTIONS.write.command(withoutLeader).node).toBe(2);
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
