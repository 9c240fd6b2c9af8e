/** A decision of one node under Figure 2: what the node knows, what reaches it, and what it does. */
import type { CompletedCall, LogEntry, ProgramRole, ProgramState, Rpc } from '#node';
import type { Index, NodeId, Term } from '#raft';
import type { Frame, FrameNumber } from '#sim';

export const DECISION_ROLES = ['voter', 'follower', 'leader'] as const;
export type DecisionRole = (typeof DECISION_ROLES)[number];

/** Stored progress has these names, and assignments have their order, so neither changes. */
export const DECISION_KINDS = {
  voter: ['grant', 'grant-shorter', 'deny-old-term', 'deny-voted', 'deny-behind', 'deny-longer', 'restart'],
  follower: [
    'append',
    'follow-commit',
    'conflict',
    'keep-heartbeat',
    'keep-late',
    'reject-old-term',
    'reject-missing',
    'reject-other-term',
  ],
  leader: ['timeout', 'win', 'commit', 'wait-for-own-term', 'lower-next', 'step-down'],
} as const;

/** Decisions in which little changes. A lesson asks one only if its scene has no other. */
const MINOR_KINDS = ['wait-for-votes', 'vote-denied', 'wait-for-majority', 'ignore-old-reply', 'follow-leader'] as const;
export type DecisionKind = (typeof DECISION_KINDS)[DecisionRole][number] | (typeof MINOR_KINDS)[number];

export function isMinor({ kind }: Decision): boolean {
  return MINOR_KINDS.some((minor) => minor === kind);
}

export type DecisionInput =
  Exclude<Rpc, { readonly type: 'installSnapshot' | 'installSnapshotReply' }> | { readonly type: 'timeout' } | { readonly type: 'restart' };

/** All that the student is shown. */
export interface Situation {
  readonly node: NodeId;
  readonly clusterSize: number;
  /** For a restart, the state before the crash. */
  readonly state: ProgramState;
  /** A candidate's votes, including its own. */
  readonly votes: readonly NodeId[];
  readonly input: DecisionInput;
}

/** An answer: the node's reply and its state afterwards. */
export interface NodeAction {
  /** Grants the vote or replies success. False for an input that is not a request. */
  readonly accepts: boolean;
  readonly term: Term;
  readonly role: ProgramRole;
  /** 0 for nobody. */
  readonly vote: NodeId;
  readonly commit: Index;
  /** The number of its own entries that the node keeps. */
  readonly kept: number;
  /** The number of the request's entries that it then writes at their indexes. */
  readonly stored: number;
  /** A leader's matchIndex and nextIndex for the sender. */
  readonly match: Index;
  readonly next: Index;
}

export interface Decision extends Situation {
  readonly kind: DecisionKind;
  /** The frame in which the node decides. */
  readonly frame: FrameNumber;
  /** The action that the node takes in the run. */
  readonly key: NodeAction;
}

/** Returns the action that leaves the node in `state`, with its log unchanged. */
export function actionOf({ state: before, input }: Situation, state: ProgramState = before): NodeAction {
  const sender = 'from' in input ? input.from : 0;
  return {
    accepts: false,
    term: state.currentTerm,
    role: state.role,
    vote: state.votedFor ?? 0,
    commit: state.commitIndex,
    kept: before.entries.length,
    stored: 0,
    match: (state.matchIndex ?? before.matchIndex)?.[sender] ?? 0,
    next: (state.nextIndex ?? before.nextIndex)?.[sender] ?? 0,
  };
}

export function lastTermOf(entries: readonly LogEntry[]): Term {
  return entries.at(-1)?.term ?? 0;
}

/** The highest index that a leader knows to be on a majority, once the sender's matchIndex is `match`. */
export function majorityIndex({ node, clusterSize, state, input }: Situation, match: Index): Index {
  const known = { ...state.matchIndex, [node]: state.entries.length, ...('from' in input && { [input.from]: match }) };
  return Object.values(known).sort((a, b) => b - a)[Math.floor(clusterSize / 2)] ?? 0;
}

/** Returns the decision in a frame. Undefined if it is routine, if Figure 2 leaves it open, or if the node has a snapshot. */
export function decisionAt(frames: readonly Frame[], number: FrameNumber): Decision | undefined {
  const { event, handled: [call] = [], nodes = [] } = frames[number] ?? {};
  if (event === undefined || event.type === 'origin' || call === undefined || call.problem !== undefined) return undefined;
  const input = inputOf(call);
  const state = input?.type === 'restart' ? stateBeforeCrash(frames, number, event.node, call) : call.before;
  if (input === undefined || state === undefined || state.snapshot !== undefined) return undefined;
  const votes = frames[number - 1]?.nodes[event.node - 1]?.votes.flatMap(({ id, granted }) => (granted ? id : [])) ?? [];
  const situation: Situation = {
    node: event.node,
    clusterSize: nodes.length,
    state,
    votes: state.role === 'candidate' ? votes : [],
    input,
  };
  const key = keyOf(situation, call);
  const kind = kindOf(situation, key);
  return kind && { ...situation, kind, frame: number, key };
}

/** The decisions in the frames after `from`, up to and including `to`. A program with changed rules has none. */
export function decisionsIn(frames: readonly Frame[], from = 0, to: FrameNumber = frames.length - 1): readonly Decision[] {
  return frames.slice(from + 1, to + 1).flatMap(({ number, handled: [call] = [] }) => {
    const followsFigure2 = call?.isBuiltIn && call.change === undefined;
    return (followsFigure2 && decisionAt(frames, number)) || [];
  });
}

/** The frame in which the result of a decision is on disk, and its messages leave. */
export function outcomeFrame(frames: readonly Frame[], { frame, node }: Decision): FrameNumber {
  return frames.slice(frame).find(({ nodes }) => nodes[node - 1]?.flushDue === 0)?.number ?? frame;
}

function inputOf({ input }: CompletedCall): DecisionInput | undefined {
  switch (input.type) {
    case 'start':
      return { type: 'restart' };
    case 'timer':
      return input.name === 'election' ? { type: 'timeout' } : undefined;
    case 'requestVote':
    case 'requestVoteReply':
    case 'appendEntries':
    case 'appendEntriesReply':
      return input;
    default:
      return undefined;
  }
}

/** Undefined at a first start, and if the crash lost a write, which the student could not know. */
function stateBeforeCrash(frames: readonly Frame[], number: FrameNumber, node: NodeId, start: CompletedCall): ProgramState | undefined {
  const last = frames.slice(0, number).findLast(({ event, handled }) => handled?.length && 'node' in event && event.node === node);
  const call = last?.handled?.at(-1);
  const persistent = ({ currentTerm, votedFor, entries }: ProgramState): string =>
    `${currentTerm} ${votedFor} ${entries.map(({ term }) => term)}`;
  return call !== undefined && call.problem === undefined && persistent(call.after) === persistent(start.before) ? call.after : undefined;
}

function keyOf(situation: Situation, { after, result }: CompletedCall): NodeAction {
  const { state, input } = situation;
  const reply = Object(result);
  const replaced = state.entries.findIndex(({ term }, at) => after.entries[at]?.term !== term);
  const kept = replaced < 0 ? state.entries.length : replaced;
  const stored = input.type === 'appendEntries' && after.entries.length > kept ? input.args.entries.length : 0;
  return { ...actionOf(situation, after), accepts: reply.voteGranted ?? reply.success ?? false, kept, stored };
}

function kindOf(situation: Situation, key: NodeAction): DecisionKind | undefined {
  const { state, input } = situation;
  switch (input.type) {
    case 'restart':
      return 'restart';
    case 'timeout':
      return state.role !== 'leader' && key.role === 'candidate' ? 'timeout' : undefined;
    case 'requestVote': {
      const { term, lastLogIndex } = input.args;
      if (key.accepts) return lastLogIndex < state.entries.length ? 'grant-shorter' : 'grant';
      if (term < state.currentTerm) return 'deny-old-term';
      if (key.vote !== 0 && key.vote !== input.from) return 'deny-voted';
      return lastLogIndex > state.entries.length ? 'deny-longer' : 'deny-behind';
    }
    case 'appendEntries':
      return appendKind(state, input, key);
    default:
      if (state.role === 'follower') return undefined;
      if (key.term > state.currentTerm) return 'step-down';
      if (input.args.term < state.currentTerm) return 'ignore-old-reply';
      if (state.role === 'candidate' && input.type === 'requestVoteReply') {
        if (!input.reply.voteGranted) return 'vote-denied';
        return key.role === 'leader' ? 'win' : 'wait-for-votes';
      }
      return input.type === 'appendEntriesReply' ? progressKind(situation, key) : undefined;
  }
}

function appendKind(state: ProgramState, { args }: Rpc & { type: 'appendEntries' }, key: NodeAction): DecisionKind | undefined {
  const { length } = state.entries;
  if (args.term < state.currentTerm) return 'reject-old-term';
  if (!key.accepts) return args.prevLogIndex > length ? 'reject-missing' : 'reject-other-term';
  if (key.commit < state.commitIndex) return undefined;
  if (key.kept < length) return 'conflict';
  if (key.stored > 0) return 'append';
  if (args.prevLogIndex + args.entries.length < length) return args.entries.length === 0 ? 'keep-heartbeat' : 'keep-late';
  if (key.commit > state.commitIndex) return 'follow-commit';
  return state.role === 'follower' ? undefined : 'follow-leader';
}

function progressKind(situation: Situation, key: NodeAction): DecisionKind | undefined {
  const before = actionOf(situation);
  if (key.commit > before.commit) return 'commit';
  if (key.match === before.match) return key.next < before.next ? 'lower-next' : undefined;
  const onMajority = majorityIndex(situation, key.match);
  if (onMajority > Math.max(before.commit, majorityIndex(situation, before.match))) return 'wait-for-own-term';
  return key.match > Math.max(before.commit, onMajority) ? 'wait-for-majority' : undefined;
}
