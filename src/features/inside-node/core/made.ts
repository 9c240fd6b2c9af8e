/**
 * Infers the types of the requests and replies that a node's core created in one event, from the event and its facts. Messages that only a
 * leader sends are not covered.
 */
import type { AnyFact } from '#node';
import type { MessageType } from '#raft';
import type { CommandWith, FrameEvent, NodeView } from '#sim';
import type { SubstepKind } from './step.ts';

/** The kind of the first substep for each command that goes to the core. A client's request has substeps of its own. */
export const INPUTS: Record<Exclude<CommandWith<{ scope: 'region' }>['type'], 'request'>, SubstepKind> = {
  'report-snapshot': 'report',
  'report-unreachable': 'report',
  campaign: 'order',
  'transfer-leader': 'order',
  'forget-leader': 'order',
  'conf-change': 'order',
  snapshot: 'order',
  split: 'order',
};

/** The message types that only a leader sends. */
const LEADER_MESSAGES: readonly MessageType[] = ['MsgApp', 'MsgHeartbeat', 'MsgSnap', 'MsgTimeoutNow', 'MsgReadIndexResp'];

export function isLeaderMessage(type: MessageType): boolean {
  return LEADER_MESSAGES.includes(type);
}

/** Returns the type of the vote request or vote reply that the core creates together with this fact, if any. */
export function messageTypeOfFact(fact: AnyFact): MessageType | undefined {
  switch (fact.type) {
    case 'VoteRequested':
      return fact.voteType;
    case 'VoteCast':
    case 'VoteRejected':
      return fact.voteType === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp';
    default:
      return undefined;
  }
}

/** Facts that mean that the core neither replied to its input nor forwarded it. */
const NO_MESSAGE_FACTS: readonly AnyFact['type'][] = [
  'LowerTermIgnored',
  'ProposalHeld',
  'ProposalDroppedNoLeader',
  'ProposalNotForwarded',
  'ReadDroppedNoLeader',
  'TransferDroppedNoLeader',
];

/**
 * Returns the type of the message that the event made the core create: a reply to a leader, or a request that a follower forwards to its
 * leader. `was` and `now` are the node before and after the event, and `isRead` is true if a client requests a read in it.
 */
export function messageTypeOfEvent(
  event: FrameEvent,
  facts: readonly AnyFact[],
  was: NodeView,
  now: NodeView,
  isRead: boolean,
): MessageType | undefined {
  if (facts.some(({ type }) => NO_MESSAGE_FACTS.includes(type))) return undefined;
  if (event.type === 'deliver') return responseTypeFor(event.flight.message.type, event.flight.message.term, was, now);
  const knowsLeader = now.state === 'StateFollower' && now.lead !== 0;
  if (!knowsLeader) return undefined;
  const inputType = event.type === 'command' ? event.command.type : event.type;
  if (isRead) return 'MsgReadIndex';
  if (inputType === 'request' || inputType === 'retry' || inputType === 'conf-change' || inputType === 'split') return 'MsgProp';
  return inputType === 'transfer-leader' ? 'MsgTransferLeader' : undefined;
}

function responseTypeFor(type: MessageType, term: number, was: NodeView, now: NodeView): MessageType | undefined {
  switch (type) {
    case 'MsgApp':
    case 'MsgSnap':
      return term < was.term || now.state !== 'StateLeader' ? 'MsgAppResp' : undefined;
    case 'MsgHeartbeat':
      if (term < was.term) return 'MsgAppResp';
      return now.state === 'StateLeader' ? undefined : 'MsgHeartbeatResp';
    case 'MsgProp':
    case 'MsgReadIndex':
    case 'MsgTransferLeader':
      return now.state === 'StateFollower' && now.lead !== 0 ? type : undefined;
    default:
      return undefined;
  }
}
