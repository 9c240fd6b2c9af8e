/** The core's count at a substep: votes, the copies of an entry, or else just its voters. */
import type { Index, NodeId } from '#raft';
import { halvesOf } from '#sim';
import type { InsideText } from '../text/index.ts';
import { entryIn, type NodeInternals, type NodeTransition } from './internals.ts';

export interface Tally {
  readonly of: 'voters' | 'votes' | 'preVotes' | 'copies';
  /** The entry whose copies are counted; otherwise 0. */
  readonly index: Index;
  /** One set of voters, or two in a joint configuration. `have`: those that count, or the new voters. */
  readonly halves: ReturnType<typeof halvesOf>;
  /** The count has won an election or committed an entry, or the voters have changed. */
  readonly isLit: boolean;
  /** A change of a follower's Progress state, which is shown in place of the voters. */
  readonly change?: { readonly id: NodeId; readonly from: string; readonly to: string } | undefined;
}

/** `inner` is the state after substep `at`. */
export function tallyOf(transition: NodeTransition, internals: NodeInternals, at: number): Tally {
  const { was, steps } = transition;
  const { conf, state } = internals;
  const facts = steps.slice(0, at + 1).flatMap((step) => step.facts);
  const hasWon = facts.some(({ type }) => type === 'BecameLeader');
  if (hasWon || state === 'StateCandidate' || state === 'StatePreCandidate') {
    const halves = halvesOf(conf, (voter) => internals.votes.some(({ id, granted }) => id === voter && granted));
    return { of: state === 'StatePreCandidate' ? 'preVotes' : 'votes', index: 0, halves, isLit: hasWon };
  }
  const isChanged = facts.some(({ type }) => type === 'ConfApplied');
  const hasCommitted = internals.commit > was.commit;
  const index = state !== 'StateLeader' || isChanged ? 0 : hasCommitted ? internals.commit : nextToCommit(transition, internals);
  if (index > 0) {
    const halves = halvesOf(conf, (id) => matchOf(transition, internals, id) >= index);
    return { of: 'copies', index, halves, isLit: hasCommitted };
  }
  const halves = halvesOf(conf, (id) => isChanged && !was.conf.voters.includes(id) && !conf.votersOutgoing.includes(id));
  const isStepped = at > 0 || steps.length === 1;
  return { of: 'voters', index: 0, halves, isLit: isChanged, change: isStepped && !isChanged ? progressChange(transition) : undefined };
}

function progressChange({ was, now }: NodeTransition): Tally['change'] {
  for (const { id, state } of now.progress) {
    const before = was.progress.find((each) => each.id === id)?.state ?? state;
    if (before !== state) return { id, from: before.replace('State', ''), to: state.replace('State', '') };
  }
  return undefined;
}

/** A leader counts only the copies of entries from its own term (§5.4.2). */
function nextToCommit(transition: NodeTransition, { commit, last, term }: NodeInternals): Index {
  for (let index = commit + 1; index <= last; index++) {
    if (entryIn(transition, index)?.term === term) return index;
  }
  return 0;
}

function matchOf({ was, now, steps }: NodeTransition, { stable }: NodeInternals, id: NodeId): Index {
  // A leader acknowledges its own entries at Advance.
  if (id === now.id) return stable;
  const current = now.progress.find((each) => each.id === id);
  if (current !== undefined) return current.match;
  // A membership change later in this event removes the peer's progress.
  const reply = steps[0]?.flights[0]?.message;
  if (reply?.type === 'MsgAppResp' && reply.from === id && !reply.reject) return reply.index;
  return was.progress.find((each) => each.id === id)?.match ?? 0;
}

export function tallyName({ of, index }: Tally, { inside: { tally } }: InsideText): string {
  return of === 'copies' ? tally.copies(index) : tally[of];
}

export function tallyCount({ of, halves }: Tally, { inside: { core } }: InsideText): string {
  return halves.map(({ have, voters }) => (of === 'voters' ? voters.length : core.count(have.length, voters.length))).join(' + ');
}

export function describeTally(tally: Tally, text: InsideText): string {
  const { change } = tally;
  if (change !== undefined) return text.inside.tally.progress(change.id, change.from, change.to);
  const ids = tally.halves.map(({ have, voters }) => (tally.of === 'voters' ? voters : have).join(', ') || '–');
  const count = tally.of === 'voters' ? '' : ` (${tallyCount(tally, text)})`;
  return `${tallyName(tally, text)}: ${ids.join(' + ')}${count}`;
}
