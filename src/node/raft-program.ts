/**
 * Types for clusters that run a Raft program in place of the etcd core: the interface that the program implements, its JSON-lines
 * protocol, and the record of each call. docs/own-raft.md specifies the first two; `features/own-raft/core/adapter` implements them.
 */
import type { Index, NodeId, Term } from '#raft';

/** `paper`: the built-in program that follows Figure 2. `own`: a user's program. */
export type Algorithm = 'paper' | 'own';

/** The output lines of a program in one run. They reproduce the run without the program. */
export interface Recording {
  readonly version: 1;
  /** The last frame that the recording covers. */
  readonly frames: number;
  /** Each distinct line once. */
  readonly lines: readonly string[];
  /** For each node, in the order of ids: the position in `lines` of each of its answers. */
  readonly nodes: readonly (readonly number[])[];
}

/** Why a recorded run failed a check. `features/own-raft` defines the rules; the three texts are in the program's notation. */
export interface Verdict {
  /** From 1; 0 for a run that the user made by hand. */
  readonly stage: number;
  readonly rule: string;
  /** The frame of the mistake, and its node; 0 if no single node is to blame. */
  readonly frame: number;
  readonly node: NodeId;
  readonly field: string;
  readonly found: string;
  readonly expected: string;
  /** Present if a rule that protects safety was broken. Without it, a rule's name stands for a departure. */
  readonly isBreach?: true;
  /** The departure in this run that most likely led to the failure. */
  readonly cause?: { readonly rule: string; readonly node: NodeId };
  readonly wait?: WaitSummary;
}

/** The summary of a wait for progress that ended without it. */
export interface WaitSummary {
  /** The number of elections that were won. */
  readonly elected: number;
  /** The number of leaders whose term was ended by an election, and the nodes that started those elections. */
  readonly deposed: number;
  readonly deposedBy: readonly NodeId[];
  /** The number of leaders that stepped down in their own term. */
  readonly resigned: number;
  /** The most steps that were complete at one time, of: elected, followed, appended, replicated, committed. */
  readonly reached: number;
}

/** Where the answers of a user's program come from. */
export type ProgramCode =
  /** A link. `source` is present only if its author included it; it is shown, and never run by opening the link. */
  | { readonly recording: Recording; readonly verdict?: Verdict; readonly source?: string; readonly digest?: never }
  /** A program that this page is running. `digest` tells its versions apart; the scenario never holds the source. */
  | { readonly digest: number; readonly recording?: never; readonly verdict?: never; readonly source?: never };

export interface LogEntry {
  readonly term: Term;
  /** Null for an empty entry. */
  readonly command: string | null;
}

export interface VoteArgs {
  readonly term: Term;
  readonly candidateId: NodeId;
  readonly lastLogIndex: Index;
  readonly lastLogTerm: Term;
}

export interface VoteReply {
  readonly term: Term;
  readonly voteGranted: boolean;
}

export interface AppendArgs {
  readonly term: Term;
  readonly leaderId: NodeId;
  readonly prevLogIndex: Index;
  readonly prevLogTerm: Term;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: Index;
}

export interface AppendReply {
  readonly term: Term;
  readonly success: boolean;
}

/** The state machine up to an entry. `data` is a short handle that the adapter has made. */
export interface ProgramSnapshot {
  readonly index: Index;
  readonly term: Term;
  readonly data: string;
}

export interface SnapshotArgs {
  readonly term: Term;
  readonly leaderId: NodeId;
  readonly snapshot: ProgramSnapshot;
}

export interface SnapshotReply {
  readonly term: Term;
}

/** The persistent state. `entries[0]` has index 1, because the adapter keeps what a snapshot covers. Only the `start` line leaves that out. */
export interface SavedState {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly entries: readonly LogEntry[];
  readonly snapshot?: ProgramSnapshot;
}

/** The part of a given row that no disk holds. A restart loses it. */
export interface GivenVolatileState {
  readonly commitIndex: Index;
  /** By peer. */
  readonly leader?: { readonly nextIndex: Readonly<Record<NodeId, Index>>; readonly matchIndex: Readonly<Record<NodeId, Index>> };
}

export type ProgramRole = 'follower' | 'candidate' | 'leader';

/** The state of a program after a call, with its whole log. */
export interface ProgramState extends SavedState {
  readonly role: ProgramRole;
  readonly commitIndex: Index;
  readonly nextIndex?: Readonly<Record<NodeId, Index>> | undefined;
  readonly matchIndex?: Readonly<Record<NodeId, Index>> | undefined;
}

/** A request or a reply as its receiver gets it. Arguments and replies may have further fields. */
export type Rpc =
  | { readonly type: 'requestVote'; readonly from: NodeId; readonly args: VoteArgs }
  | { readonly type: 'requestVoteReply'; readonly from: NodeId; readonly args: VoteArgs; readonly reply: VoteReply }
  | { readonly type: 'appendEntries'; readonly from: NodeId; readonly args: AppendArgs }
  | { readonly type: 'appendEntriesReply'; readonly from: NodeId; readonly args: AppendArgs; readonly reply: AppendReply }
  | { readonly type: 'installSnapshot'; readonly from: NodeId; readonly args: SnapshotArgs }
  | { readonly type: 'installSnapshotReply'; readonly from: NodeId; readonly args: SnapshotArgs; readonly reply: SnapshotReply };

/** One input line, without its `node`. */
export type ProgramInput =
  | {
      readonly type: 'start';
      readonly protocol: 1;
      readonly peers: readonly NodeId[];
      readonly saved: SavedState;
      readonly given?: GivenVolatileState;
      /** Present if the run uses snapshots. */
      readonly snapshots?: true;
    }
  | { readonly type: 'timer'; readonly name: string }
  | { readonly type: 'command'; readonly command: string }
  | { readonly type: 'snapshot'; readonly index: Index; readonly data: string }
  | Rpc;

/** Replaces all entries from the position `from` on. Position 1 is the first entry after the snapshot. */
export interface LogChange {
  readonly from: Index;
  readonly entries: readonly LogEntry[];
}

export type Effect =
  | { readonly type: 'requestVote'; readonly to: NodeId; readonly args: VoteArgs }
  | { readonly type: 'appendEntries'; readonly to: NodeId; readonly args: AppendArgs }
  | { readonly type: 'installSnapshot'; readonly to: NodeId; readonly args: SnapshotArgs }
  | { readonly type: 'restore'; readonly snapshot: ProgramSnapshot }
  | { readonly type: 'apply'; readonly index: Index; readonly command: string | null }
  | { readonly type: 'setTimer'; readonly name: string; readonly min: number; readonly max: number }
  | { readonly type: 'clearTimer'; readonly name: string }
  | {
      readonly type: 'persist';
      readonly currentTerm: Term;
      readonly votedFor: NodeId | null;
      readonly log?: LogChange | undefined;
      readonly snapshot?: ProgramSnapshot | undefined;
    }
  | { readonly type: 'print'; readonly text: string };

/** Why a call has no usable output. The node stops. */
export type ProgramProblem =
  /** `line`: in the program's source, where that is known. */
  | { readonly kind: 'exception'; readonly text: string; readonly line?: number }
  /** `expected` is written in type notation, which is the same in every language. */
  | { readonly kind: 'bad-output'; readonly field: string; readonly expected: string; readonly found: string }
  | { readonly kind: 'not-json' | 'exited'; readonly text: string }
  | { readonly kind: 'time'; readonly line?: number }
  | { readonly kind: 'memory' | 'output-size' | 'effects' | 'timers' | 'extra-line' | 'recording-ended' };

interface CallBase {
  readonly input: ProgramInput;
  /** The output line, as a recording stores it. */
  readonly line: string;
  /** Milliseconds on the node's own clock since it started. The clock stands still while the node is paused. */
  readonly clock: number;
  /** True for a timer that a `campaign` command fired early. */
  readonly isForced: boolean;
  /** True if the program is a built-in one, whose reasons are known. */
  readonly isBuiltIn?: boolean;
  /** The prepared change of that built-in program. */
  readonly change?: string;
  /** For `start`: the saved state, as a follower. */
  readonly before: ProgramState;
}

export interface CompletedCall extends CallBase {
  readonly problem?: undefined;
  readonly result: VoteReply | AppendReply | SnapshotReply | boolean | null;
  readonly effects: readonly Effect[];
  readonly after: ProgramState;
  /** The persistent state that a restart would load after this call. */
  readonly saved: SavedState;
  /** The names of the timers that are running after this call. */
  readonly timers: readonly string[];
  /** True if the call set the program's election timer, whatever its name. */
  readonly setsElectionTimer?: boolean;
}

interface FailedCall extends CallBase {
  readonly problem: ProgramProblem;
}

/** One call of a handler. A frame lists the calls of its event in `handled`. */
export type HandlerCall = CompletedCall | FailedCall;
