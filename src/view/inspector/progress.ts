/**
 * Describes a leader's record of each peer (thesis 10.2, etcd's Progress): its match and next indexes, the entries in flight, and
 * any change between Probe, Replicate and Snapshot that this event caused.
 */

import type { EntryId, Index, NodeId } from '#raft';
import type { ClusterSetup, Frame, NodeView } from '#sim';
import { DEFAULT_SETUP, nodeOf } from '#sim';
import { partOf } from '../drawing/part.ts';
import { leaderForecast } from '../network/forecast.ts';

type ProgressView = NodeView['progress'][number];
export type ProgressState = ProgressView['state'];

export interface ProgressRow {
  readonly id: NodeId;
  readonly state: ProgressState;
  readonly match: Index;
  readonly next: Index;
  readonly paused: boolean;
  readonly active: boolean;
  readonly learner: boolean;
  readonly inflight: number;
  readonly full: boolean;
  readonly pendingSnapshot: Index;
  /** How far (0..1) a snapshot is on its way; undefined: none is. */
  readonly sending: number | undefined;
  /** The rejection that this event has brought from it: no entry at `index`; try behind `hint`. */
  readonly rejected: { readonly index: Index; readonly hint: EntryId } | undefined;
  /** It has just come from this state. */
  readonly from: ProgressState | undefined;
}

export interface ProgressTable {
  readonly leader: NodeView;
  readonly rows: readonly ProgressRow[];
  /** True when a leader of a higher term is up: this one does not know yet. */
  readonly stale: boolean;
  /** No majority can acknowledge its new entries while the current faults last. */
  readonly cutOff: boolean;
  readonly edges: readonly ProgressEdge[];
}

/** Why a peer's state changes; the first three are etcd's everyday ones. */
export type EdgeReason = 'ack' | 'reject' | 'unreachable' | 'compacted' | 'snapshot-arrived' | 'snapshot-failed';

/** One edge of the state machine, and who has taken it in this event. */
export interface ProgressEdge {
  readonly from: ProgressState;
  readonly to: ProgressState;
  readonly reason: EdgeReason;
  readonly peers: readonly NodeId[];
}

export const PROGRESS_EDGES: readonly Omit<ProgressEdge, 'peers'>[] = [
  { from: 'StateProbe', to: 'StateReplicate', reason: 'ack' },
  { from: 'StateReplicate', to: 'StateProbe', reason: 'reject' },
  { from: 'StateReplicate', to: 'StateProbe', reason: 'unreachable' },
  { from: 'StateProbe', to: 'StateSnapshot', reason: 'compacted' },
  { from: 'StateReplicate', to: 'StateSnapshot', reason: 'compacted' },
  { from: 'StateSnapshot', to: 'StateProbe', reason: 'snapshot-arrived' },
  { from: 'StateSnapshot', to: 'StateProbe', reason: 'snapshot-failed' },
  { from: 'StateSnapshot', to: 'StateReplicate', reason: 'ack' },
];

/** The table of one leader; undefined when the node does not lead. `previous`: the frame before, for what has just changed. */
export function progressTable(
  frame: Frame,
  node: NodeView,
  previous?: Frame,
  setup: ClusterSetup = DEFAULT_SETUP,
): ProgressTable | undefined {
  if (node.health !== 'up' || node.state !== 'StateLeader') return undefined;
  const before = nodeOf(previous?.nodes, node.id);
  const rows = node.progress.filter((progress) => progress.id !== node.id).map((progress) => rowOf(frame, node, progress, before));
  const stale = frame.nodes.some((other) => other.health === 'up' && other.state === 'StateLeader' && other.term > node.term);
  return {
    leader: node,
    rows,
    stale,
    cutOff: leaderForecast(frame, setup, node) === 'cannot-commit',
    edges: progressEdges(frame, node, previous),
  };
}

function rowOf(frame: Frame, leader: NodeView, progress: ProgressView, before: NodeView | undefined): ProgressRow {
  const { id, state, match, next, pendingSnapshot } = progress;
  const was = before?.state === 'StateLeader' && before.term === leader.term ? before.progress.find((each) => each.id === id) : undefined;
  return {
    id,
    state,
    match,
    next,
    paused: progress.paused,
    active: progress.recentActive,
    learner: progress.learner,
    inflight: progress.inflight,
    full: progress.inflightFull,
    pendingSnapshot,
    sending: sendingOf(frame, leader.id, id),
    rejected: rejectedOf(frame, leader.id, id),
    from: was === undefined || was.state === state ? undefined : was.state,
  };
}

function sendingOf(frame: Frame, from: NodeId, to: NodeId): number | undefined {
  const flight = frame.flights.find(
    ({ message, status }) => message.type === 'MsgSnap' && message.from === from && message.to === to && status === 'flying',
  );
  return flight === undefined ? undefined : partOf(frame.time, flight.sentAt, flight.due);
}

function rejectedOf(frame: Frame, leader: NodeId, peer: NodeId): ProgressRow['rejected'] {
  for (const fact of frame.facts) {
    if (fact.type === 'AppendRejectionReceived' && fact.node === leader && fact.from === peer)
      return { index: fact.index, hint: fact.hint };
  }
  return undefined;
}

/** Returns all edges of the state machine, each with the followers that have taken it since `previous`. */
export function progressEdges(frame: Frame, leader: NodeView, previous: Frame | undefined): readonly ProgressEdge[] {
  const before = nodeOf(previous?.nodes, leader.id);
  const hasLed = before?.state === 'StateLeader' && before.term === leader.term;
  const earlier = hasLed && before.progress !== leader.progress ? before.progress : [];
  const changes = earlier.flatMap(({ id, state: from }) => {
    const to = leader.progress.find((each) => each.id === id)?.state ?? from;
    return to === from || id === leader.id ? [] : [{ id, from, to, reason: reasonOf(frame, leader.id, id, from, to) }];
  });
  return PROGRESS_EDGES.map((edge) => ({
    ...edge,
    peers: changes.filter(({ from, to, reason }) => from === edge.from && to === edge.to && reason === edge.reason).map(({ id }) => id),
  }));
}

/** From what the leader itself noticed in this event. */
function reasonOf(frame: Frame, leader: NodeId, peer: NodeId, from: ProgressState, to: ProgressState): EdgeReason {
  if (to === 'StateSnapshot') return 'compacted';
  if (to === 'StateReplicate') return 'ack';
  if (from === 'StateReplicate') return rejectedOf(frame, leader, peer) === undefined ? 'unreachable' : 'reject';
  const hasFailed = frame.facts.some((fact) => fact.type === 'SnapshotFailed' && fact.node === leader);
  return hasFailed ? 'snapshot-failed' : 'snapshot-arrived';
}
