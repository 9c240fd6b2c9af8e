/** Finds what an election has left behind: a leader of an earlier term, or a term without a winner. */
import type { NodeId, Term } from '#raft';
import type { Frame, FrameNumber, NodeView } from '#sim';
import { summarize } from '../../summary/summary.ts';
import { hasOutcomes } from '../outcome/outcome.ts';
import type { NarratedRun } from '../run.ts';

/** Returns the only other node that acts as a leader, if its term is below the winner's. Real logs may have missed its step-down. */
export function staleLeaderBeside({ nodes, told }: Frame, winner: NodeView): NodeView | undefined {
  const [other, third] = nodes.filter(({ id, health, state }) => id !== winner.id && health === 'up' && state === 'StateLeader');
  if (other === undefined || third !== undefined || told !== undefined) return undefined;
  return other.term < winner.term && other.cluster === winner.cluster ? other : undefined;
}

/** Returns the candidates of a term that nobody has won by this step. The list is empty for any other term. */
export function failedCandidates(run: NarratedRun, term: Term, step: FrameNumber): readonly NodeId[] {
  if (!hasOutcomes(run.setup())) return [];
  const { failedTerms, campaigns } = summarize(run, 0, step);
  if (!failedTerms.includes(term)) return [];
  return campaigns.filter(({ terms }) => terms.includes(term)).map(({ node }) => node);
}
