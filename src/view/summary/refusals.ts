/** Tells why a node has turned a request down. */
import type { AnyFact } from '#node';
import type { NodeId } from '#raft';
import { isRunning, lastIndexOf, nodeOf } from '#sim';
import { isVoter } from '../network/reach.ts';
import type { RefusalReason } from './facts.ts';
import { isLeader, type NodeChange } from './node-change.ts';

const PROPOSALS: Partial<Record<AnyFact['type'], RefusalReason>> = {
  ProposalDroppedNoLeader: 'no-leader',
  ReadDroppedNoLeader: 'no-leader',
  ProposalNotForwarded: 'not-leader',
  ProposalDroppedInTransfer: 'transferring',
  ProposalOverLimit: 'over-limit',
};

const TRANSFERS: Partial<Record<AnyFact['type'], RefusalReason>> = {
  TransferToLearnerIgnored: 'learner',
  TransferToSelfIgnored: 'already-leader',
};

export function proposalRefusalIn(facts: readonly AnyFact[]): RefusalReason | undefined {
  return facts.map(({ type }) => PROPOSALS[type]).find(Boolean);
}

/** Returns why the node has dropped a client's request. Only the paper's algorithm refuses a request because the node is a follower. */
export function dropReasonOf({ frame, after }: NodeChange): RefusalReason {
  const reported = proposalRefusalIn(frame.facts);
  if (reported !== undefined) return reported;
  if (isLeader(after)) return after.progress.some(({ id }) => id === after.id) ? 'other' : 'not-member';
  const runsProgram = frame.handled !== undefined;
  if (runsProgram) return 'not-leader';
  return after.lead === 0 ? 'no-leader' : 'other';
}

/** Returns why the node has ignored a request for a transfer. No fact reports an unknown target, or a candidate that was asked. */
export function transferRefusalOf({ frame, after }: NodeChange, target: NodeId): RefusalReason | undefined {
  const reported = frame.facts.map(({ type }) => TRANSFERS[type]).find(Boolean);
  const isUnknownTarget = isLeader(after) && !after.progress.some(({ id }) => id === target);
  return reported ?? (isUnknownTarget ? 'not-voter' : after.lead === 0 ? 'no-leader' : undefined);
}

/** Returns why the leader has given up its transfer in this event. Unless another transfer or a membership change ended it, it timed out. */
export function abortReasonOf({ frame, before, after }: NodeChange, target: NodeId): RefusalReason {
  if (frame.facts.some(({ type }) => type === 'TransferReplaced')) return 'replaced';
  if (!isVoter(after.conf, target)) return 'not-voter';
  const node = nodeOf(frame.nodes, target);
  if (!isRunning(node)) return 'target-not-running';
  if (isLeader(node)) return 'already-leader';
  return lastIndexOf(node.log) < lastIndexOf(before.log) ? 'target-behind' : 'timed-out';
}

export function changeRefusalOf({ reason: { type } }: Extract<AnyFact, { readonly type: 'ConfChangeIgnored' }>): RefusalReason {
  return type === 'pending' ? 'change-pending' : type;
}
