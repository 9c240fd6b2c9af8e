/** Who leads, and whether everybody agrees: what scenario files wait for. */
import type { NodeId } from '#raft';
import { NONE } from '#raft';
import type { Frame, NodeView } from '#sim';
import { lastIdOf, leaderOf } from '#sim';

/** The running leader of the highest term among those that have committed an entry of their own term, so that they know what is committed (thesis 6.4). */
export function establishedLeader({ nodes }: Frame): NodeId {
  return leaderOf({ nodes: nodes.filter((node) => hasCommittedInTerm(node) || isFollowedWithoutEntry(node, nodes)) })?.id ?? NONE;
}

/** The paper's leader appends nothing, so it may have no entry of its term to commit. It is established once a majority follows it. */
export function isFollowedWithoutEntry({ id, state, term, log }: NodeView, nodes: readonly NodeView[]): boolean {
  if (state !== 'StateLeader' || lastIdOf(log).term === term) return false;
  return 2 * nodes.filter((node) => node.health === 'up' && node.lead === id && node.term === term).length > nodes.length;
}

function hasCommittedInTerm({ log, commit, term }: NodeView): boolean {
  const { snapshot } = log;
  const committed = commit === snapshot.index ? snapshot : log.buffer[commit - snapshot.index - 1];
  return commit > 0 && committed?.term === term;
}

/** Everybody who is up has applied the same, and nothing more is to come. */
export function allAgree(frame: Frame): boolean {
  const up = frame.nodes.filter((node) => node.health === 'up');
  const [first] = up;
  return (
    first !== undefined && up.every((node) => node.applied === first.applied && node.applied === node.log.snapshot.index + node.log.length)
  );
}
