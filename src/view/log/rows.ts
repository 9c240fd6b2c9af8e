/**
 * The logs of all nodes under one another, by index, in node order. Only the columns of a window are made, so long logs cost
 * nothing; of many nodes, those whose logs look alike share a row.
 */
import type { Entry, Index, NodeId, Term } from '#raft';
import type { Frame, NodeView } from '#sim';
import { entryAt, lastIndexOf, leaderOf, nodeOf } from '#sim';
import type { AxisColumn } from './columns.ts';

/** Where one entry of one node stands on its way. */
export type EntryState = 'unstable' | 'stable' | 'committed' | 'applied';

export type LogCell =
  | {
      readonly type: 'entry';
      readonly column: number;
      readonly index: Index;
      readonly term: Term;
      readonly entry: Entry;
      readonly state: EntryState;
      /** On the node's disk; false: only in its memory, a crash now may lose it. */
      readonly stable: boolean;
      readonly glyph: EntryGlyph;
      /** This event has brought it here. */
      readonly arrived: boolean;
    }
  /** In the snapshot. */
  | { readonly type: 'compacted'; readonly column: number; readonly index: Index }
  /** Others have it, this node does not. */
  | { readonly type: 'missing'; readonly column: number; readonly index: Index };

/** `none`: an ordinary command. */
type EntryGlyph = 'none' | 'empty' | 'config';

export interface LogRow {
  /** Who is shown: the node, or the first of those whose logs look alike. */
  readonly node: NodeView;
  /** All of them, ascending. */
  readonly members: readonly NodeId[];
  /** Cells of the window, by column. */
  readonly cells: readonly LogCell[];
  readonly last: Index;
}

export function entryGlyph(entry: Entry): EntryGlyph {
  if (entry.type !== 'EntryNormal') return 'config';
  return entry.data === undefined || entry.data.length === 0 ? 'empty' : 'none';
}

/**
 * Returns the last index on the node's disk. After a sync that lied, this is less than the node believes.
 * It can also be more, because Raft ignores the end of a write that began in an earlier term.
 */
export function lastOnDisk({ stable, durable, log }: NodeView): Index {
  const { index, term } = durable.last;
  if (index > stable && entryAt(log, index)?.term === term) return index;
  return durable.unsyncedOps > 0 ? Math.min(stable, index) : stable;
}

function stateOf(node: NodeView, index: Index): EntryState {
  if (index <= node.applied) return 'applied';
  if (index <= node.commit) return 'committed';
  return index <= lastOnDisk(node) ? 'stable' : 'unstable';
}

function cellOf(node: NodeView, before: NodeView | undefined, { column, index }: { column: number; index: Index }): LogCell {
  if (index <= node.log.snapshot.index) return { type: 'compacted', column, index };
  const entry = entryAt(node.log, index);
  if (entry === undefined) return { type: 'missing', column, index };
  const state = stateOf(node, index);
  const was = before === undefined || before === node ? undefined : entryAt(before.log, index);
  const arrived = before !== undefined && before !== node && was?.term !== entry.term;
  const { term } = entry;
  const stable = index <= lastOnDisk(node);
  return { type: 'entry', column, index, term, entry, state, stable, glyph: entryGlyph(entry), arrived };
}

/**
 * Returns the nodes of each row, in node order. `folded`: nodes share a row if their logs, indexes, health and progress are equal.
 * The leader and the `chosen` nodes then have the first rows to themselves, which stay in place while the other rows divide and merge.
 */
export function rowMembers(frame: Frame, folded: boolean, chosen: readonly NodeId[] = []): readonly (readonly NodeId[])[] {
  if (!folded) return frame.nodes.map(({ id }) => [id]);
  const leader = leaderOf(frame);
  const progress = new Map(leader?.progress.map(({ id, next, match, state, paused }) => [id, `${next} ${match} ${state} ${paused}`]));
  const rows = new Map<string, NodeId[]>();
  const rank = (node: NodeView): number => (node === leader ? 0 : chosen.includes(node.id) ? 1 : 2);
  for (const node of [...frame.nodes].sort((a, b) => rank(a) - rank(b))) {
    const key = node === leader || chosen.includes(node.id) ? `${node.id}` : `${looks(node)} ${progress.get(node.id)}`;
    const row = rows.get(key);
    if (row === undefined) rows.set(key, [node.id]);
    else row.push(node.id);
  }
  return [...rows.values()];
}

/** Returns the rows with their cells in the given columns. */
export function logRows(
  frame: Frame,
  previous: Frame | undefined,
  columns: readonly AxisColumn[],
  folded: boolean,
  chosen: readonly NodeId[] = [],
): readonly LogRow[] {
  return rowMembers(frame, folded, chosen).map((members) => {
    const node = frame.nodes[(members[0] as NodeId) - 1] as NodeView;
    const before = nodeOf(previous?.nodes, node.id);
    const cells = columns.flatMap((column) => ('index' in column ? cellOf(node, before, column) : []));
    return { node, members, cells, last: lastIndexOf(node.log) };
  });
}

/** Equal for nodes whose rows look the same: the end of the log stands for all of it, as Raft promises (log matching). */
function looks(node: NodeView): string {
  const { term, vote, lead, durable, health, paused, commit, applied, log } = node;
  const last = log.length > 0 ? log.buffer[log.length - 1]?.term : log.snapshot.term;
  // Votes are shown only during an election.
  return [
    lead === 0 && `${term} ${vote}`,
    durable.snapshot.index,
    health,
    paused,
    lastOnDisk(node),
    commit,
    applied,
    log.snapshot.index,
    lastIndexOf(log),
    last,
  ].join();
}

/** The highest index at which a majority has it on disk; in a joint configuration of both halves. */
export function majorityStable(nodes: readonly NodeView[], { voters, votersOutgoing }: NodeView['conf']): Index {
  const incoming = stableOf(nodes, voters);
  return votersOutgoing.length === 0 ? incoming : Math.min(incoming, stableOf(nodes, votersOutgoing));
}

/** The highest index at which a majority of `voters` has one and the same entry on disk. */
function stableOf(nodes: readonly NodeView[], voters: readonly NodeId[]): Index {
  const members = voters.map((id) => nodeOf(nodes, id)).filter((node) => node !== undefined);
  const ends = members.map((node) => Math.min(lastOnDisk(node), node.durable.last.index)).sort((a, b) => b - a);
  for (let index = ends[voters.length >>> 1] ?? 0; index > 0; index--) {
    if (members.some((node) => holders(members, index, termAt(node, index)) * 2 > voters.length)) return index;
  }
  return 0;
}

/** Undefined for what is not on the node's disk, 0 for what is in its snapshot (and so committed). */
function termAt(node: NodeView, index: Index): Term | undefined {
  if (index <= node.log.snapshot.index) return 0;
  return index <= Math.min(lastOnDisk(node), node.durable.last.index) ? entryAt(node.log, index)?.term : undefined;
}

function holders(members: readonly NodeView[], index: Index, term: Term | undefined): number {
  if (term === undefined) return 0;
  return members.filter((node) => {
    const own = termAt(node, index);
    return own === term || own === 0;
  }).length;
}
