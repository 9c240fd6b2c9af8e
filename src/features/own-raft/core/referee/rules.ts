/** The rules that the referee checks, each with its place in the paper. The texts state them; docs/own-raft.md lists what they allow. */
import type { AppendArgs, AppendReply, CompletedCall, ProgramState, SnapshotArgs, VoteArgs, VoteReply } from '#node';
import type { Index, NodeId, Term } from '#raft';
import type { TimingProfile } from './timing.ts';

/** For each rule: its box of Figure 2 or 13, and the section that explains it. */
export const RULE_SOURCES = {
  'start-state': ['State', '5.2'],
  restore: ['State', '5.1'],
  'persist-vote': ['State', '5.2'],
  'persist-log': ['State', '5.3'],
  'term-monotonic': ['State', '5.1'],
  'commit-monotonic': ['State', '5.3'],
  'vote-reset': ['State', '5.2'],
  'progress-reset': ['State', '5.3'],
  'match-index': ['State', '5.3'],
  'apply-order': ['All Servers', '5.3'],
  'apply-committed': ['All Servers', '5.3'],
  'higher-term': ['All Servers', '5.1'],
  'term-change': ['All Servers', '5.1'],
  'reply-term': ['All Servers', '5.1'],
  'stale-request': ['All Servers', '5.1'],
  'vote-args': ['RequestVote RPC', '5.4.1'],
  'one-vote': ['RequestVote RPC', '5.2'],
  'record-vote': ['RequestVote RPC', '5.2'],
  'up-to-date': ['RequestVote RPC', '5.4.1'],
  'grant-vote': ['RequestVote RPC', '5.2'],
  'append-args': ['AppendEntries RPC', '5.3'],
  'log-check': ['AppendEntries RPC', '5.3'],
  'accept-entries': ['AppendEntries RPC', '5.3'],
  'keep-entries': ['AppendEntries RPC', '5.3'],
  'store-entries': ['AppendEntries RPC', '5.3'],
  'follower-commit': ['AppendEntries RPC', '5.3'],
  'election-timer': ['Followers', '5.2'],
  'reset-timer': ['Followers', '5.2'],
  'keep-timer': ['Followers', '5.2'],
  'follower-log': ['Followers', '5.3'],
  'start-election': ['Candidates', '5.2'],
  'request-votes': ['Candidates', '5.2'],
  'needs-majority': ['Candidates', '5.2'],
  'wins-election': ['Candidates', '5.2'],
  'accept-leader': ['Candidates', '5.2'],
  'first-heartbeat': ['Leaders', '5.2'],
  'heartbeat-timer': ['Leaders', '5.2'],
  'leader-timeout': ['Leaders', '5.2'],
  'leader-sends': ['Leaders', '5.2'],
  command: ['Leaders', '5.3'],
  'append-only': ['Leaders', '5.3'],
  'entry-term': ['Leaders', '5.3'],
  'commit-majority': ['Leaders', '5.3'],
  'commit-term': ['Leaders', '5.4.2'],
  'request-rate': ['Leaders', '5.2'],
  'snapshot-last-entry': ['State', '7'],
  'snapshot-trim': ['State', '7'],
  'persist-snapshot': ['State', '7'],
  'snapshot-restart': ['State', '7'],
  'snapshot-prefix': ['AppendEntries RPC', '7'],
  'send-snapshot': ['Leaders', '7'],
  'snapshot-args': ['InstallSnapshot RPC', '7'],
  'snapshot-suffix': ['InstallSnapshot RPC', '7'],
  'snapshot-install': ['InstallSnapshot RPC', '7'],
  'snapshot-rollback': ['All Servers', '7'],
} as const;

export type RuleId = keyof typeof RULE_SOURCES;

export const RULE_IDS = Object.keys(RULE_SOURCES) as readonly RuleId[];

/** A departure from a rule. The three texts are in the notation of the program, which is the same in every language. */
export interface Departure {
  readonly rule: RuleId;
  readonly field: string;
  readonly found: string;
  readonly expected: string;
  /** The frame of the call that made the mistake, if it only shows in a later call. */
  readonly frame?: number;
  /** The node of that call, if it is another one. */
  readonly node?: NodeId;
}

export function departure(rule: RuleId, field: string, found: unknown, expected: unknown): Departure {
  return { rule, field, found: String(found), expected: String(expected) };
}

/** When a call ran, on its node's clock and in the run. */
interface CallTime {
  readonly clock: number;
  readonly frame: number;
}

/** A leader's attempts to repair one follower's log, since that follower last accepted entries. */
export interface RepairRecord {
  /** By prevLogIndex: the first rejection, the number of times that a rejected request was sent again, and whether the last was rejected. */
  readonly rejections: Map<Index, CallTime & { retries: number; isRejected: boolean }>;
  hasSentSnapshot: boolean;
  /** The call since which nextIndex lies within the snapshot and nothing was sent. */
  silentSince?: CallTime | undefined;
}

/** The referee's record of one node in its current term and role. */
export interface TermRecord {
  /** The peers that granted their vote. True if the reply also carried the current term. */
  readonly votes: Map<NodeId, boolean>;
  /** For each peer, the highest index that the leader has reason to believe replicated. */
  readonly matched: Map<NodeId, Index>;
  /** The peers that have not been sent this term's first request, and the call that began the role. */
  readonly unsent: Set<NodeId>;
  readonly since: CallTime;
  readonly repairs: Map<NodeId, RepairRecord>;
  /** The call after which the node, still a candidate, had the votes of a majority. */
  won?: CallTime;
}

/** The referee's record of one process. */
export interface ProcessRecord {
  readonly peers: readonly NodeId[];
  term: TermRecord;
  applied: Index;
  highestCommit: Index;
  /** The latest term in which the node received AppendEntries. */
  followedIn: Term;
  /** The node's clock at the latest AppendEntries of a current leader. */
  heardAt: number;
  /** The state after its latest call. */
  state: ProgramState;
  /** The latest frame in which it rejected AppendEntries that began inside its snapshot. */
  rejectedInsideIn: number;
  /** The arguments of the requests that it has sent. */
  readonly sent: (VoteArgs | AppendArgs | SnapshotArgs)[];
  /** The timers that were running before the current call. */
  timers: readonly string[];
  /** The timers that have not been set again since the last call that should have delayed an election, with that call's frame. */
  unreset: { readonly names: Set<string>; readonly frame: number };
}

/** One call, with what is known about its node. */
export interface Case extends CompletedCall {
  readonly id: NodeId;
  readonly record: ProcessRecord;
  /** The records of all nodes. */
  readonly records: ReadonlyMap<NodeId, ProcessRecord>;
  readonly timing: TimingProfile;
  /** False in the stages before crashes, where a program need not call `persist`. */
  readonly checksPersistence: boolean;
}

export type Check = (call: Case) => Departure | undefined;

export function isMajority(count: number, { peers }: ProcessRecord): boolean {
  return 2 * count > peers.length + 1;
}

/** Section 6 lets a node ignore RequestVote, and its term, while it leads or within an election timeout of hearing from a leader. */
export function isSticky({ input, before, result, clock, record, timing }: Case): boolean {
  if (input.type !== 'requestVote' || (result as VoteReply).voteGranted) return false;
  return before.role === 'leader' || clock - record.heardAt <= timing.timeout;
}

/** As in etcd, a request that begins below commitIndex is not stored, and a field of the reply tells the leader how far the log reaches. */
function isAnsweredFromCommit({ input, before, after, result }: CompletedCall): boolean {
  if (input.type !== 'appendEntries' || !(result as AppendReply).success) return false;
  return input.args.prevLogIndex < before.commitIndex && after.entries === before.entries && Object.keys(result as AppendReply).length > 2;
}

/** Returns the index up to which a successful reply vouches for the follower's log. */
export function acknowledgedIndex(call: CompletedCall, { prevLogIndex, entries }: AppendArgs): Index {
  const sent = prevLogIndex + entries.length;
  const lacks = entries.some(({ term }, position) => call.after.entries[prevLogIndex + position]?.term !== term);
  return lacks && isAnsweredFromCommit(call) ? Math.min(sent, call.before.commitIndex) : sent;
}

/** Returns true if the same request was sent before. A retry is always legal, because the network could have duplicated the original. */
export function isRetry({ args }: { readonly args: VoteArgs | AppendArgs | SnapshotArgs }, { sent }: ProcessRecord): boolean {
  const text = JSON.stringify(args);
  return sent.some((earlier) => earlier.term === args.term && JSON.stringify(earlier) === text);
}
