/** How far a candidate or a leader is from a majority, by what that node itself knows. */
import type { BreakId, ConfState, Index, NodeId } from '#raft';
import { decides, entryAt, type Frame, type Half, halvesOf, lastIndexOf, type NodeView, nodeOf, quorumSizeWith } from '#sim';

export interface Majority {
  /** `confirmations`: of a read. `contacts`: the voters that a leader has heard from since its last quorum check. */
  readonly of: 'votes' | 'pre-votes' | 'copies' | 'confirmations' | 'contacts';
  /** The voters that count against the node. */
  readonly against?: readonly NodeId[];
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
    return { ...votesOf(before, broken), halves: countVoters(before.conf, [...grantors(before), ...last], broken) };
  }
  const hasCommitted = before.state === 'StateLeader' && node.commit > before.commit;
  const index = hasCommitted ? node.commit : firstCountedIndex(node);
  if (index === undefined || node.progress.length === 0) return undefined;
  const holders = node.progress.filter(({ match }) => match >= index).map(({ id }) => id);
  if (!hasCommitted || before.conf === node.conf) return { of: 'copies', index, halves: countVoters(node.conf, holders, broken) };
  // The previous configuration committed this membership change, which may have removed the progress of nodes that counted.
  const earlier = before.progress.filter(({ match }) => match >= index).map(({ id }) => id);
  const halves = countVoters(before.conf, [...holders, ...earlier, event.type === 'deliver' ? event.flight.message.from : 0], broken);
  return { of: 'copies', index, halves: decides(halves) ? halves : countVoters(node.conf, holders, broken) };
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
  return {
    of: node.state === 'StateCandidate' ? 'votes' : 'pre-votes',
    index: 0,
    halves: countVoters(node.conf, grantors(node), broken),
    against,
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
