/** Detects the step at which a difference between etcd and Figure 2 of the paper becomes visible. One function per difference. */
import type { Index, Message, NodeId } from '#raft';
import { RULES } from '#raft';
import type { Frame, NodeView } from '#sim';
import { type ClusterSetup, entryAt, hasChangeAfter, lastIndexOf, nodeOf, sentBy } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';

export type Difference =
  | {
      readonly type:
        | 'noOp'
        | 'configuration'
        | 'pipelining'
        | 'heartbeat'
        | 'commitNotice'
        | 'staleRequest'
        | 'knownLeader'
        | 'timerReset'
        | 'voteLost';
    }
  /** The leader's nextIndex before and after the rejection. */
  | { readonly type: 'rejectionHint'; readonly from: Index; readonly to: Index }
  | { readonly type: 'savedCommit'; readonly commit: Index };

/** An event, with its node before and after it. */
interface Step {
  readonly frame: Frame;
  readonly before: NodeView;
  readonly after: NodeView;
  /** The delivered message, if the event is a delivery. */
  readonly message: Message | undefined;
}

type Detector = (step: Step) => Difference | undefined;

/** Returns the difference that the frame's event shows. Of several, it returns the one that changes the outcome most. */
export function differenceAt(frame: Frame, previous: Frame | undefined, membership?: ClusterSetup['membership']): Difference | undefined {
  const { event } = frame;
  // A run that was read from server logs has too little state, and a Raft program is not etcd's.
  if (event.type === 'origin' || frame.told !== undefined || frame.handled !== undefined) return undefined;
  const [before, after] = [nodeOf(previous?.nodes, event.node), nodeOf(frame.nodes, event.node)];
  if (before === undefined || after?.health !== 'up') return undefined;
  const step: Step = { frame, before, after, message: event.type === 'deliver' ? event.flight.message : undefined };
  for (const detect of DETECTORS) {
    const difference = detect === configuration && membership === 'paper' ? undefined : detect(step);
    if (difference !== undefined) return difference;
  }
  return undefined;
}

export function differenceText({ differences: words }: Catalogue, difference: Difference): string {
  if (difference.type === 'rejectionHint') return words.rejectionHint(difference.from, difference.to);
  return difference.type === 'savedCommit' ? words.savedCommit(difference.commit) : words[difference.type];
}

function hasFact({ frame }: Step, type: Frame['facts'][number]['type']): boolean {
  return frame.facts.some((fact) => fact.type === type);
}

/** A leader appends or applies a membership change, or a node that holds an unapplied one starts or wins an election. */
const configuration: Detector = (step) => {
  const { before, after } = step;
  const isLeader = before.state === 'StateLeader';
  const appends = isLeader && after.conf === before.conf && hasChangeAfter(after.log, lastIndexOf(before.log));
  const campaigns = (hasFact(step, 'BecameCandidate') || hasFact(step, 'BecameLeader')) && hasChangeAfter(after.log, after.applied);
  return appends || campaigns || (isLeader && hasFact(step, 'ConfApplied')) ? { type: 'configuration' } : undefined;
};

const noOp: Detector = (step) => (hasFact(step, 'BecameLeader') ? { type: 'noOp' } : undefined);

/** A rejection moves nextIndex back by more than one. */
const rejectionHint: Detector = ({ frame, before, message }) => {
  const fact = frame.facts.find((each) => each.type === 'ProgressDecreased');
  if (fact === undefined || message === undefined) return undefined;
  // In the Replicate state the leader returns to matchIndex and does not use the hint.
  const isProbe = before.progress.some(({ id, state }) => id === message.from && state === 'StateProbe');
  return isProbe && fact.progress.next < message.index
    ? { type: 'rejectionHint', from: message.index + 1, to: fact.progress.next }
    : undefined;
};

/** The follower rejects entries only because it lacks earlier ones that the leader has sent and does not repeat. */
const pipelining: Detector = (step) => {
  const { frame, after, message } = step;
  if (message === undefined || message.entries.length === 0 || !hasFact(step, 'AppendRejected')) return undefined;
  const progress = senderIn(frame, message)?.progress.find(({ id }) => id === after.id);
  const last = lastIndexOf(after.log);
  return progress?.state === 'StateReplicate' && progress.match <= last && last < message.index ? { type: 'pipelining' } : undefined;
};

/** The sender of a message, if it is still the leader that sent it. */
function senderIn({ nodes }: Frame, { from, term }: Message): NodeView | undefined {
  const sender = nodeOf(nodes, from);
  return sender?.health === 'up' && sender.state === 'StateLeader' && sender.term === term ? sender : undefined;
}

const savedCommit: Detector = (step) => {
  const { commit, log, incarnation } = step.after;
  // What a snapshot covers is known to be committed in the paper too.
  return hasFact(step, 'Recovered') && incarnation > 1 && commit > Math.max(log.snapshot.index, step.after.durable.snapshot.index)
    ? { type: 'savedCommit', commit }
    : undefined;
};

/** Only the first heartbeat from a leader counts, and only at a node whose log lacks the leader's last committed entry. */
const heartbeat: Detector = ({ frame, before, after, message }) => {
  if (message?.type !== 'MsgHeartbeat' || after.term !== message.term || isFollowing(before, message.from, message.term)) return undefined;
  const leader = senderIn(frame, message);
  if (leader === undefined) return undefined;
  const { commit, log } = leader;
  const term = entryAt(log, commit)?.term ?? log.snapshot.term;
  return commit > after.commit && entryAt(after.log, commit)?.term !== term ? { type: 'heartbeat' } : undefined;
};

function isFollowing({ lead, term }: NodeView, leader: NodeId, leaderTerm: number): boolean {
  return lead === leader && term === leaderTerm;
}

/** The leader has just committed, and sends a message that carries nothing but the commit index. */
const commitNotice: Detector = ({ frame, before, after }) => {
  if (after.state !== 'StateLeader' || after.commit <= before.commit) return undefined;
  const isNotice = ({ type, entries, commit }: Message): boolean => type === 'MsgApp' && entries.length === 0 && commit > before.commit;
  return sentBy(frame).some(({ message }) => isNotice(message)) ? { type: 'commitNotice' } : undefined;
};

const REQUESTS: ReadonlySet<Message['type']> = new Set(['MsgApp', 'MsgHeartbeat', 'MsgSnap', 'MsgVote']);

/** A request from an old term is ignored, and a reply would have told its sender something new. */
const staleRequest: Detector = (step) => {
  const { frame, after, message } = step;
  if (message === undefined || !REQUESTS.has(message.type) || !hasFact(step, 'LowerTermIgnored')) return undefined;
  const sender = nodeOf(frame.nodes, message.from);
  return sender?.health === 'up' && sender.term < after.term ? { type: 'staleRequest' } : undefined;
};

/** The paper's rule would grant this vote: the node has not voted, and the candidate's log is up to date. */
const knownLeader: Detector = ({ frame }) => {
  const fact = frame.facts.find((each) => each.type === 'VoteRejected');
  if (fact?.reason !== 'leader-known' || fact.voteType !== 'MsgVote') return undefined;
  const { candidateLast, last } = fact;
  return RULES.isUpToDate(candidateLast.term, candidateLast.index, last.term, last.index) ? { type: 'knownLeader' } : undefined;
};

/** A higher term arrives without a granted vote or a message from the leader. A former leader starts its timer in the paper too. */
const timerReset: Detector = (step) => {
  const { before, after } = step;
  const isReset =
    hasFact(step, 'HigherTermReceived') && before.state !== 'StateLeader' && after.state === 'StateFollower' && after.promotable;
  return isReset && after.lead === 0 && !hasFact(step, 'VoteCast') ? { type: 'timerReset' } : undefined;
};

const voteLost: Detector = (step) =>
  step.before.state === 'StateCandidate' && step.after.state === 'StateFollower' && hasFact(step, 'VotesCounted')
    ? { type: 'voteLost' }
    : undefined;

const DETECTORS: readonly Detector[] = [
  configuration,
  noOp,
  rejectionHint,
  pipelining,
  savedCommit,
  heartbeat,
  commitNotice,
  staleRequest,
  knownLeader,
  timerReset,
  voteLost,
];
