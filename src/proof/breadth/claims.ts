/**
 * The breadth-first search runs each node on its own, so its monitors cannot compare nodes. Instead, each event of a node yields claims and
 * beliefs, which the search checks against the history (ledger.ts) or against the current state of the other nodes.
 */
import type { NodeOutput } from '#node';
import type { Entry, Index, NodeId, Term } from '#raft';
import { entriesOf, entryAt, lastIndexOf, type NodeView } from '#sim';

/** A complete log, with the entry of index i at position i - 1. The search never compacts a log. */
type Log = readonly Entry[];

export type Claim =
  | { readonly type: 'leads'; readonly node: NodeId; readonly term: Term; readonly voters: readonly NodeId[]; readonly log: Log }
  | { readonly type: 'votes'; readonly node: NodeId; readonly term: Term; readonly candidate: NodeId }
  /** The node's log has new entries from index `from` on. */
  | { readonly type: 'has'; readonly from: Index; readonly log: Log }
  /** The node, which is in term `in`, has overwritten the entry with this index and term. */
  | { readonly type: 'replaces'; readonly index: Index; readonly term: Term; readonly in: Term }
  /** The node, which is in term `in`, has raised its commit index to `to`. `durable` is true if that entry is on its own disk. */
  | {
      readonly type: 'commits';
      readonly to: Index;
      readonly log: Log;
      readonly in: Term;
      readonly durable: boolean;
      readonly voters: readonly NodeId[];
      readonly node: NodeId;
    }
  | { readonly type: 'applies'; readonly from: Index; readonly to: Index; readonly log: Log }
  /** The node's state machine contains `pairs` after it has applied the entries up to `applied`. */
  | { readonly type: 'holds'; readonly applied: Index; readonly pairs: string };

/** The belief of the leader of term `in` that the entry with index `match` and term `term` is on the disk of `peer`. */
export interface Belief {
  readonly peer: NodeId;
  readonly match: Index;
  readonly term: Term;
  readonly in: Term;
}

export function claimsOf(before: NodeView, after: NodeView, { messages, node }: NodeOutput): readonly Claim[] {
  const { id, term, state, conf, commit, applied } = after;
  const { voters } = conf;
  const claims: Claim[] = [];
  for (const { type, reject, term: voted, to } of messages) {
    if (type === 'MsgVoteResp' && !reject) claims.push({ type: 'votes', node: id, term: voted, candidate: to });
  }
  const log = entriesOf(after.log);
  const from = node.log?.from ?? 0;
  if (from > 0) claims.push({ type: 'has', from, log });
  const isSameProcess = before.health === 'up' && after.health === 'up' && before.incarnation === after.incarnation;
  const replaced = isSameProcess && from > 0 ? entryAt(before.log, from) : undefined;
  if (replaced !== undefined && replaced !== log[from - 1]) claims.push({ type: 'replaces', index: from, term: replaced.term, in: term });
  if (state === 'StateLeader' && (before.state !== 'StateLeader' || before.term !== term)) {
    claims.push({ type: 'leads', node: id, term, voters, log });
  }
  if (commit > before.commit) {
    claims.push({
      type: 'commits',
      to: commit,
      log,
      in: term,
      durable: hasOnDisk(after, commit, log[commit - 1]?.term ?? 0),
      voters,
      node: id,
    });
  }
  if (applied > before.applied) claims.push({ type: 'applies', from: before.applied + 1, to: applied, log });
  if (node.pairs !== undefined && after.health === 'up') {
    claims.push({
      type: 'holds',
      applied,
      pairs: [...after.pairs]
        .map((pair) => pair.join())
        .sort()
        .join(),
    });
  }
  return claims;
}

/** Returns a belief for each follower whose match index the leader has changed in this event. */
export function beliefsOf(before: NodeView, after: NodeView): readonly Belief[] {
  if (after.state !== 'StateLeader' || after.progress === before.progress) return [];
  const beliefs: Belief[] = [];
  for (const { id, match } of after.progress) {
    const known =
      before.state === 'StateLeader' &&
      before.term === after.term &&
      before.progress.some((earlier) => earlier.id === id && earlier.match === match);
    if (id === after.id || match === 0 || known) continue;
    beliefs.push({ peer: id, match, term: entryAt(after.log, match)?.term ?? 0, in: after.term });
  }
  return beliefs;
}

/** Checks a belief against the follower. One that has moved to a later term passes, because it may since have replaced the entry. */
export function isBeliefTrue(peer: NodeView, { match, term, in: leaderTerm }: Belief): boolean {
  if (peer.term > leaderTerm) return true;
  return peer.durable.last.index >= match && (lastIndexOf(peer.log) < match || entryAt(peer.log, match)?.term === term);
}

/** Returns true if a majority has the committed entry on disk. The claiming node counts as it was when it made the claim. */
export function isDurable({ to, log, durable, voters, node }: Claim & { type: 'commits' }, viewOf: (id: NodeId) => NodeView): boolean {
  const term = log[to - 1]?.term ?? 0;
  const holders = voters.filter((id) => (id === node ? durable : hasOnDisk(viewOf(id), to, term)));
  return 2 * holders.length > voters.length;
}

function hasOnDisk(view: NodeView, index: Index, term: Term): boolean {
  return view.durable.last.index >= index && entryAt(view.log, index)?.term === term;
}
