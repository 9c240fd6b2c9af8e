/** The claims about what holds at the end of a range, and what would change it. */
import type { Entry, EntryId, Index, NodeId, Term } from '#raft';
import type { Half, PropertyName, Service } from '#sim';
import type { FaultKind } from '../../summary/facts.ts';
import type { LagCause, Repair } from '../range/outcome.ts';
import type { Request } from './requests.ts';

/** The statements that name no node. */
export type Statement =
  | (
      | 'no-running-leader'
      | 'no-node-leads'
      | 'majority-down'
      | 'majority-cut'
      | 'not-started'
      | 'joint'
      | 'interrupted'
      | 'between-leaders'
      | 'majority-gone'
    )
  | ('no-election' | 'no-vote-left' | 'no-commit' | 'lacks-acknowledgements' | 'leader-stays' | 'old-heartbeats-ignored')
  | ('heartbeat-helps' | 'write-commits' | 'write-replaces' | 'write-confirms');

/** Raft's rules, which need no evidence from a run. */
export type Rule =
  | ('one-vote' | 'better-log' | 'needs-timeout' | 'awaits-timeout' | 'stale-until' | 'own-term-only' | 'joint-stays')
  | ('sends-snapshot' | 'commit-beyond-log' | 'joins-by-change' | 'replays-log');

/** `write` is the entry, if it can be named by its write. */
export interface NamedEntry {
  readonly index: Index;
  readonly write: Entry | undefined;
}

export interface StateFacts {
  statement: { statement: Statement };
  rule: { rule: Rule };

  // Elections that have failed. `isSplit` is false if no rival is to blame.
  'no-winner': { term: Term; isSplit: boolean };
  votes: { nodes: readonly NodeId[]; votes: readonly number[]; needed: number };
  'not-won': { node: NodeId; term: Term };
  'votes-received': { node: NodeId; votes: readonly Half[] };
  'cannot-win': { node: NodeId };
  'logs-ahead': { node: NodeId; last: EntryId; ahead: readonly NodeId[]; unreached: readonly NodeId[] };
  /** `downSites` is present if the nodes that do not run are exactly those of these sites, and have crashed. */
  running: { running: readonly Half[]; downSites?: readonly string[] | undefined };
  /** `sides` is empty if faulty links, and no partition, keep the voters apart. */
  /** `sideSites` names the sites of each side, and is present if every side consists of whole sites. */
  divided: { sides: readonly (readonly NodeId[])[]; voters: readonly Half[]; sideSites?: readonly (readonly string[])[] | undefined };

  // The leader.
  healthy: { node: NodeId; hasSteadyWrites: boolean };
  'leads-term': { node: NodeId; term: Term };
  stale: { node: NodeId; term: Term };
  'later-term': { nodes: readonly NodeId[] };
  'can-commit': { node: NodeId };
  alone: { node: NodeId };
  'removed-leader': { node: NodeId };
  unreached: { nodes: readonly NodeId[] };

  // Entries.
  'entry-uncommitted': NamedEntry;
  'entry-on-majority': NamedEntry;
  'commit-unknown': NamedEntry & { leader: NodeId };
  'change-stuck': { index: Index };
  'entry-copies': { index: Index; copies: readonly Half[] };
  'entry-term': { index: Index; term: Term; leaderTerm: Term };
  'extra-entry': { nodes: readonly NodeId[]; index: Index };
  'extra-stays': { index: Index };
  'followers-behind': { leader: NodeId; nodes: readonly NodeId[] };
  /** The nodes lack all entries from `first` to `commit`, if they lack any. */
  lag: { nodes: readonly NodeId[]; cause: LagCause; lacksEntries: boolean; commit: Index; first: Index };
  'committed-up-to': { index: Index };

  // Service.
  service: { service: Service };
  'serves-again': { node: NodeId };

  // Faults and their remedies.
  violated: { properties: readonly PropertyName[]; isExpected: boolean };
  fault: { fault: FaultKind };
  remedy: { repair: Repair; isManual: boolean; goal: 'commit' | 'stepDown' | 'catchUp' };
  'remedy-discards': { request: Request };
}
