/** The actions that change a cluster's members. Each proposes its change to the leader. */
import type { ConfChangeSingle, ConfChangeType, ConfState, NodeId } from '#raft';
import { type Command, type Frame, LIMITS, leaderOf } from '#sim';
import { newcomersOf } from '#view/step';
import type { Action, ActionContext, Obstacle } from './action.ts';

export const ADD_VOTER = {
  label: ({ top }) => top.command.addVoter,
  barLabel: ({ top }, { frame, node = 0 }) => (newcomersOf(frame).includes(node) ? top.command.addVoter : undefined),
  fits: (context) => membershipOf(context) === 'none',
  ...proposing('ConfChangeAddNode'),
} satisfies Action;

const ADD_LEARNER: Action = {
  label: ({ top }) => top.command.addLearner,
  fits: (context) => membershipOf(context) === 'none' && hasLearners(context),
  ...proposing('ConfChangeAddLearnerNode'),
};

/** Without an etcd server, it stays enabled for a learner that is far behind, because what then happens is the lesson. */
const PROMOTE: Action = {
  label: ({ top }) => top.command.promote,
  fits: (context) => membershipOf(context) === 'learner',
  ...proposing('ConfChangeAddNode'),
};

const DEMOTE: Action = {
  label: ({ top }) => top.command.demote,
  // The etcd server has no request that demotes a member.
  fits: (context) => membershipOf(context) === 'voter' && hasLearners(context) && !context.session.setup().etcd,
  ...proposing('ConfChangeAddLearnerNode'),
};

const REMOVE: Action = {
  label: ({ top }) => top.command.removeMember,
  fits: (context) => membershipOf(context) !== 'none',
  ...proposing('ConfChangeRemoveNode'),
};

export const ADD_NODE: Action = { label: ({ top }) => top.command.addNode, topic: 'addNode', command: () => ({ type: 'add-machine' }) };

/** Starts a node and proposes it as a learner (thesis 4.2.1), in one undo step. */
export const ADD_SERVER: Action = {
  label: ({ top }) => top.command.addServer,
  topic: 'addServer',
  changesRun: true,
  applies: (context) => serverCommands(context)?.every(context.allows) === true,
  run: (context) => {
    const commands = serverCommands(context);
    return commands && context.page.giveCommand(context.session, ...commands);
  },
};

export const ADD_SERVER_AT_LEADER: Action = {
  ...ADD_SERVER,
  fits: (context) => leaderOf(context.frame)?.id === context.node && canAddServer(context),
  whyNot: ({ frame }) => (frame.nodes.length >= LIMITS.machines ? 'full' : undefined),
};

/** The actions that give a node a vote or a copy of the log. */
export const JOINING_ACTIONS: readonly Action[] = [ADD_LEARNER, ADD_VOTER, PROMOTE];
export const MEMBERSHIP_ACTIONS: readonly Action[] = [...JOINING_ACTIONS, DEMOTE, REMOVE, ADD_SERVER_AT_LEADER];

/** raftexample's API can only add a voter and remove a member, and the paper's algorithm has no changes at all. */
function hasLearners({ session }: ActionContext): boolean {
  const { raftexample, algorithm } = session.setup();
  return !raftexample && algorithm === undefined;
}

/** The placement driver adds the replicas of regions, and an etcd server stops if it starts before it is a member. */
function canAddServer({ session }: ActionContext): boolean {
  const { regions, etcd, algorithm } = session.setup();
  return regions.length === 0 && !etcd && algorithm === undefined;
}

function serverCommands(context: ActionContext): readonly [Command, Command] | undefined {
  const id = context.frame.nodes.length + 1;
  if (!canAddServer(context) || id > LIMITS.machines) return undefined;
  const change = changeOf(hasLearners(context) ? 'ConfChangeAddLearnerNode' : 'ConfChangeAddNode', id, context);
  return change && [{ type: 'add-machine' }, change];
}

function changeOf(type: ConfChangeType, nodeId: NodeId | undefined, { frame }: ActionContext): Command | undefined {
  const leader = leaderOf(frame);
  if (leader === undefined || nodeId === undefined) return undefined;
  return { type: 'conf-change', node: leader.id, changes: [{ type, nodeId }], transition: 'ConfChangeTransitionAuto', v1: false };
}

/** The effect of an action that proposes a change for its node, unless something stands in the way. */
function proposing(type: ConfChangeType): Required<Pick<Action, 'whyNot'>> & { command: (context: ActionContext) => Command | undefined } {
  return {
    whyNot: (context) => obstacleToChange(type, context),
    command: (context) => (obstacleToChange(type, context) === undefined ? changeOf(type, context.node, context) : undefined),
  };
}

/** Without a leader, the node that has committed the most knows the members best. */
function knownConfiguration(frame: Frame): ConfState | undefined {
  const informed = frame.nodes.filter(({ conf }) => conf.voters.length > 0);
  return (leaderOf(frame) ?? informed.toSorted((a, b) => b.commit - a.commit)[0])?.conf;
}

/** A voter that is leaving a joint configuration is still a voter. */
export function membershipOf({ frame, node = 0 }: Pick<ActionContext, 'frame' | 'node'>): 'voter' | 'learner' | 'none' {
  const { voters = [], votersOutgoing = [], learners = [] } = knownConfiguration(frame) ?? {};
  return voters.includes(node) || votersOutgoing.includes(node) ? 'voter' : learners.includes(node) ? 'learner' : 'none';
}

function isLastVoter({ frame, node }: ActionContext): boolean {
  const voters = knownConfiguration(frame)?.voters;
  return voters?.length === 1 && voters[0] === node;
}

/** Returns the reason for which the leader's etcd server would refuse a change. A `conf-change` command itself bypasses that server. */
export function refusalByEtcd(frame: Frame, { type, nodeId }: ConfChangeSingle): Obstacle | undefined {
  const subject = membershipOf({ frame, node: nodeId }) === 'none' ? 0 : nodeId;
  return leaderOf(frame)?.server?.refusedChanges?.find((each) => each.type === type && each.node === subject)?.reason;
}

function obstacleToChange(type: ConfChangeType, context: ActionContext): Obstacle | undefined {
  const { session, frame, node = 0 } = context;
  if (session.setup().algorithm !== undefined) return 'noMembership';
  if (isLastVoter(context)) return 'lastVoter';
  return leaderOf(frame) === undefined ? 'noLeader' : refusalByEtcd(frame, { type, nodeId: node });
}
