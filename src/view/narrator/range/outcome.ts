/** An outcome: the range of steps that it sums up and, if the run has settled, what holds, the evidence, and what would change it. */
import type { Index, NodeId, Term } from '#raft';
import type { Frame, FrameNumber, Half, NodeView } from '#sim';

/** The commands that let a majority, or a node that is behind, take part again. */
export interface Repair {
  readonly restart: readonly NodeId[];
  readonly resume: readonly NodeId[];
  readonly heals: boolean;
}

/** `heartbeat` and `write`: at the outcome's leader. */
export type Remedy = Repair | 'heartbeat' | 'write';

export type ElectionFinding =
  /** `isSplit` is false if no rival is to blame, but the candidates' logs or links. */
  | {
      readonly type: 'split-vote';
      readonly isSplit: boolean;
      readonly term: Term;
      readonly votes: readonly number[];
      readonly needed: number;
    }
  | { readonly type: 'log-cannot-win'; readonly candidate: NodeView; readonly ahead: readonly NodeId[] }
  | { readonly type: 'too-few-votes'; readonly candidate: NodeView; readonly votes: readonly Half[] }
  /** No running node has a configuration, so there is no majority to count. */
  | { readonly type: 'not-started' }
  | { readonly type: 'majority-down' | 'majority-cut'; readonly running: readonly Half[] }
  | { readonly type: 'no-leader' };

/** `unsent`: the node is reachable. `unknown`: its link is not cut, but drops or holds something. */
export type LagCause = 'down' | 'paused' | 'cut' | 'unsent' | 'unknown';

export type LeaderFinding = { readonly leader: NodeView } & (
  | {
      readonly type: 'stale-leader';
      readonly later: readonly NodeId[];
      /** Its heartbeats reach a node of a later term, which does not answer them. */
      readonly isIgnored: boolean;
      /** The leader that has replaced it, if that is certain to commit new writes. */
      readonly committer: NodeId | undefined;
    }
  /** `commit-unknown`: an earlier leader has committed the entry. */
  | {
      readonly type: 'uncommitted' | 'older-term' | 'commit-unknown' | 'change-stuck';
      readonly index: Index;
      readonly copies: readonly Half[];
    }
  | { readonly type: 'leader-alone'; readonly reached: readonly Half[] }
  | { readonly type: 'extra-entry'; readonly index: Index; readonly holder: NodeView }
  | {
      readonly type: 'behind';
      readonly all: readonly NodeId[];
      readonly cause: LagCause;
      readonly lacksEntries: boolean;
    }
  | { readonly type: 'joint' }
  /** It is no longer a member, but has not stepped down. */
  | { readonly type: 'leader-removed' }
  | { readonly type: 'healthy'; readonly reached: readonly Half[]; readonly stays: boolean }
);

export type SettledState = (ElectionFinding | LeaderFinding) & Evidence;

export interface Outcome {
  /** The outcome sums up the steps after `from`, up to and including `to`. */
  readonly from: FrameNumber;
  readonly to: FrameNumber;
  /** Undefined if the run has not settled, or has a violation. The outcome then has no forecast. */
  readonly state: SettledState | undefined;
  /** Set if the steps are a scene of the user's commands. `isInterrupted`: the next command came before the run had settled. */
  readonly scene?: { readonly isLast: boolean; readonly isInterrupted: boolean };
  /** The step at which the scene before this one stands. It can lie well before `from`. */
  readonly previousStep?: FrameNumber | undefined;
}

export interface Evidence {
  /** The nodes that the outcome is about, and the entries that show it. */
  readonly nodes: readonly NodeId[];
  readonly entries?: readonly { readonly node: NodeId; readonly index: Index }[];
  /** The members that are down, paused or cut off from the leader or the candidate, if that is the cause. */
  readonly unreached?: readonly NodeId[];
  /** Present only if it is certain to help. */
  readonly remedy?: Remedy | undefined;
  /** An election has failed in a timed run, which goes on by itself. */
  readonly isInterim?: true;
}

export function hasFlowingWrites({ steady, manual }: Frame): boolean {
  return manual === undefined && steady !== undefined && steady.every > 0 && steady.acknowledged > 0 && steady.stalledSince === undefined;
}
