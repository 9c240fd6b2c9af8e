/** Counts voters towards a quorum. A joint configuration has two halves, and a decision needs a majority of each. */
import type { BreakId, ConfState, Index, NodeId } from '#raft';
import { brokenRules, RULES } from '#raft';
import type { NodeView } from './frame.ts';

export interface Half {
  readonly voters: readonly NodeId[];
  /** The voters of this half that meet the condition, in ascending order. */
  readonly have: readonly NodeId[];
  readonly needed: number;
}

/** Counts the voters for which `counts` is true. Returns one half, or two for a joint configuration, with the incoming one first. */
export function halvesOf(conf: ConfState, counts: (id: NodeId) => boolean): readonly Half[] {
  const half = (voters: readonly NodeId[]): Half => ({
    voters,
    have: voters.filter(counts),
    needed: voters.length === 0 ? 0 : majoritySize(voters.length),
  });
  const incoming = half(conf.voters);
  return RULES.needsOutgoing(conf.votersOutgoing.length) ? [incoming, half(conf.votersOutgoing)] : [incoming];
}

export function majoritySize(voters: number): number {
  return RULES.quorumSize(voters);
}

/** Returns the quorum size that the nodes themselves use, given their broken rules. */
export function quorumSizeWith(broken: readonly BreakId[], voters: number): number {
  return brokenRules(broken).quorumSize(voters);
}

export function decides(halves: readonly Half[]): boolean {
  return halves.every((half) => half.have.length >= half.needed);
}

export function hasMajority(conf: ConfState, counts: (id: NodeId) => boolean): boolean {
  return decides(halvesOf(conf, counts));
}

/** Counts the voters that the leader knows to have stored its log up to `index`. */
export function storedOn(leader: NodeView, index: Index): readonly Half[] {
  const matches = matchesOf(leader);
  return halvesOf(leader.conf, (id) => (matches.get(id) ?? 0) >= index);
}

/** Returns the highest index that a majority has acknowledged. The rule about an entry's term may still forbid committing it. */
export function quorumIndex(leader: NodeView): Index {
  const matches = matchesOf(leader);
  const reached = (voters: readonly NodeId[]): Index => {
    const ascending = voters.map((id) => matches.get(id) ?? 0).sort((a, b) => a - b);
    return ascending[voters.length - majoritySize(voters.length)] ?? 0;
  };
  const { voters, votersOutgoing } = leader.conf;
  const incoming = reached(voters);
  return RULES.needsOutgoing(votersOutgoing.length) ? Math.min(incoming, reached(votersOutgoing)) : incoming;
}

function matchesOf(leader: NodeView): ReadonlyMap<NodeId, Index> {
  return new Map(leader.progress.map((peer) => [peer.id, peer.match]));
}
