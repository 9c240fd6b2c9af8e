/** How far a candidate or a leader is from a majority, by what that node itself knows. */
import type { BreakId, ConfState, Index, NodeId, Term } from '#raft';
import { type ChangeId, decides, entryAt, type Frame, type Half, halvesOf, lastIndexOf, type NodeView, nodeOf, quorumSizeWith } from '#sim';

export interface Majority {
  /** `confirmations`: of a read. `contacts`: the voters that a leader has heard from since its last quorum check. */
  readonly of: 'votes' | 'pre-votes' | 'copies' | 'confirmations' | 'contacts';
  /** The term of the votes, if the picture also has votes of another term. */
  readonly term?: Term | undefined;
  /** The count of an earlier step, which decided an election. */
  readonly isPast?: boolean;
  /** The voters that count against the node. */
  readonly against?: readonly NodeId[];
  /** The counting node, while its own vote or copy waits for its disk. */
  readonly pending?: NodeId | undefined;
  /** Present if the entry is from an earlier term than the leader's, so that its copies cannot commit it (§5.4.2). */
  readonly olderTerm?: { readonly entry: Term; readonly leader: Term };
  /** The entry whose copies are counted; 0 for votes. */
  readonly index: Index;
  /** One count, or two in a joint configuration, the new voters first. */
  readonly halves: readonly Half[];
}

/**
 * Returns the votes of a candidate, or the copies of the next entry that a leader can commit. In the frame in which the node wins or
 * commits, it returns the count that decided. `broken`: the cluster's broken rules, which may change the quorum.
 */
export function majorityOf(
  { event, facts }: Frame,
  previous: Frame | undefined,
  node: NodeView,
  broken: readonly BreakId[],
): Majority | undefined {
  if (node.health !== 'up' || node.conf.voters.length === 0) return undefined;
  const before = nodeOf(previous?.nodes, node.id) ?? node;
  if (node.state === 'StateFollower') {
    if (before.state === 'StateLeader') return finalCommitOf(event, before, node, broken);
    const hasLost = before.state !== node.state && event.type === 'deliver' && facts.some(({ type }) => type === 'VotesCounted');
    return hasLost ? votesOf(before, broken, event.flight.message.from) : undefined;
  }
  if (node.state !== 'StateLeader') return votesOf(node, broken);
  if (before.state === 'StateCandidate' && (event.type === 'deliver' || event.type === 'stored')) {
    // A leader forgets its votes. The deciding one came with this event: a reply, or its own vote reaching the disk.
    const reply = event.type === 'deliver' ? event.flight.message : undefined;
    const last = reply === undefined ? [node.id] : reply.type === 'MsgVoteResp' && !reply.reject ? [reply.from] : [];
    return { ...votesOf(before, broken), pending: undefined, halves: countVoters(before.conf, [...grantors(before), ...last], broken) };
  }
  const hasCommitted = before.state === 'StateLeader' && node.commit > before.commit;
  const index = hasCommitted ? node.commit : firstCountedIndex(node);
  if (index === undefined || node.progress.length === 0) return undefined;
  if (!hasCommitted || before.conf === node.conf) return copiesOf(node, index, broken);
  const holders = node.progress.filter(({ match }) => match >= index).map(({ id }) => id);
  // The previous configuration committed this membership change, which may have removed the progress of nodes that counted.
  const earlier = before.progress.filter(({ match }) => match >= index).map(({ id }) => id);
  const halves = countVoters(before.conf, [...holders, ...earlier, event.type === 'deliver' ? event.flight.message.from : 0], broken);
  return { of: 'copies', index, halves: decides(halves) ? halves : countVoters(node.conf, holders, broken) };
}

/** Adjusts a count to a prepared change of the paper's algorithm. */
export function underChange(majority: Majority, change: ChangeId | undefined): Majority {
  if (change === 'unanimous-election' && majority.of === 'votes')
    return { ...majority, halves: majority.halves.map((half) => ({ ...half, needed: half.voters.length })) };
  if (change !== 'commit-any-term') return majority;
  const { olderTerm: _, ...counted } = majority;
  return counted;
}

/** Returns the copies of one of its entries that a leader knows of. */
export function copiesOf(leader: NodeView, index: Index, broken: readonly BreakId[]): Majority {
  const holders = leader.progress.filter(({ match }) => match >= index).map(({ id }) => id);
  const isWriting = leader.stable < index && !holders.includes(leader.id);
  const term = entryAt(leader.log, index)?.term ?? leader.term;
  // A leader without the commit rule (M01) commits such an entry after all.
  const isOlder = term < leader.term && index > leader.commit && !broken.includes('M01');
  return {
    of: 'copies',
    index,
    halves: countVoters(leader.conf, holders, broken),
    ...(isWriting && { pending: leader.id }),
    ...(isOlder && { olderTerm: { entry: term, leader: leader.term } }),
  };
}

/** Returns the copies with which a leader has committed its own removal, if that is why it stepped down. */
function finalCommitOf(event: Frame['event'], before: NodeView, node: NodeView, broken: readonly BreakId[]): Majority | undefined {
  if (event.type !== 'deliver' || event.flight.message.type !== 'MsgAppResp' || node.commit <= before.commit) return undefined;
  const holders = before.progress.filter(({ match }) => match >= node.commit).map(({ id }) => id);
  return { of: 'copies', index: node.commit, halves: countVoters(before.conf, [...holders, event.flight.message.from], broken) };
}

/** `denier`: one more voter whose denial the node is counting now. */
function votesOf(node: NodeView, broken: readonly BreakId[], denier?: NodeId): Majority {
  const against = [...node.votes.filter(({ granted }) => !granted).map(({ id }) => id), ...(denier === undefined ? [] : [denier])];
  const isWriting = node.state === 'StateCandidate' && !grantors(node).includes(node.id);
  return {
    of: node.state === 'StateCandidate' ? 'votes' : 'pre-votes',
    index: 0,
    halves: countVoters(node.conf, grantors(node), broken),
    against,
    ...(isWriting && { pending: node.id }),
  };
}

function grantors({ votes }: NodeView): readonly NodeId[] {
  return votes.filter(({ granted }) => granted).map(({ id }) => id);
}

export function countVoters(conf: ConfState, ids: readonly NodeId[], broken: readonly BreakId[]): readonly Half[] {
  return halvesOf(conf, (id) => ids.includes(id)).map((half) => ({ ...half, needed: quorumSizeWith(broken, half.voters.length) }));
}

/** The first uncommitted entry of the leader's term. Entries of earlier terms are never committed by counting replicas (§5.4.2). */
function firstCountedIndex({ log, commit, term }: NodeView): Index | undefined {
  for (let index = commit + 1; index <= lastIndexOf(log); index++) if (entryAt(log, index)?.term === term) return index;
  return undefined;
}
