/** Which messages the core of a machine has made in one event, beside those of a leader: told by the event and by what the core noticed. */
import type { AnyFact } from '#node';
import type { MessageType } from '#raft';
import type { CommandWith, FrameEvent, NodeView } from '#sim';
import type { SubstepKind } from './step.ts';

/** The kind of step with which each command for the core begins. A client's request has steps of its own. */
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

/** What only leaders say. */
const LEADERS: readonly MessageType[] = ['MsgApp', 'MsgHeartbeat', 'MsgSnap', 'MsgTimeoutNow', 'MsgReadIndexResp'];

export function isLeaderMessage(type: MessageType): boolean {
  return LEADERS.includes(type);
}

/** By that fact. */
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

/** Facts after which nothing is answered or passed on. */
const SILENCE: readonly AnyFact['type'][] = [
  'LowerTermIgnored',
  'ProposalHeld',
  'ProposalDroppedNoLeader',
  'ProposalNotForwarded',
  'ReadDroppedNoLeader',
  'TransferDroppedNoLeader',
];

/** By the event itself: an answer to a leader, or a request that is passed on to it. `isRead`: a client asks to read. */
export function messageTypeOfEvent(
  event: FrameEvent,
  facts: readonly AnyFact[],
  was: NodeView,
  now: NodeView,
  isRead: boolean,
): MessageType | undefined {
  if (facts.some(({ type }) => SILENCE.includes(type))) return undefined;
  if (event.type === 'deliver') return answerTo(event.flight.message.type, event.flight.message.term, was, now);
  const follows = now.state === 'StateFollower' && now.lead !== 0;
  if (!follows) return undefined;
  const asks = event.type === 'command' ? event.command.type : event.type;
  if (isRead) return 'MsgReadIndex';
  if (asks === 'request' || asks === 'retry' || asks === 'conf-change' || asks === 'split') return 'MsgProp';
  return asks === 'transfer-leader' ? 'MsgTransferLeader' : undefined;
}

function answerTo(type: MessageType, term: number, was: NodeView, now: NodeView): MessageType | undefined {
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
