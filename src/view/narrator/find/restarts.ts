/** Finds what a node has kept across a restart. */
import { type FrameNumber, type NodeView, nodeIn, nodeOf } from '#sim';
import type { FactOf } from '../../frame/fact-types.ts';
import type { Candidate } from '../claims/claim.ts';
import { nodesOf } from '../claims/instances.ts';
import { keyStepsBetween } from '../range/key-steps.ts';
import type { Range } from './range.ts';

/** Returns the steps at which a command has restarted a node that still runs at the end of the range. */
function restartsIn({ run, summary, frame }: Range): readonly FrameNumber[] {
  const recovers = (step: FrameNumber): boolean => run.frame(step).facts.some(({ type }) => type === 'Recovered');
  return summary.commands.filter((step) => recovers(step) && nodeOf(frame.nodes, nodeIn(run.frame(step)))?.health === 'up');
}

/** Says from what the nodes of a scene have restarted, if nothing else has happened. */
export function recovery(range: Range): Candidate {
  const frames = range.scene === undefined ? [] : restartsIn(range).map((step) => range.run.frame(step));
  const nodes = nodesOf(frames.map((frame) => ({ node: nodeIn(frame) })));
  const recovered = frames.at(-1)?.facts.find((fact) => fact.type === 'Recovered');
  const snapshot = nodes.length === 1 ? (recovered?.snapshot.index ?? 0) : 0;
  return recovered && { type: 'recovered', nodes, snapshot, about: { nodes }, covers: ['recovery'], isMinor: true };
}

/** Finds a node that has refused a candidate because of the vote that it cast before its restart. */
export function rememberedVote(range: Range): Candidate {
  const { run } = range;
  for (const restart of restartsIn(range)) {
    const voter = nodeOf(run.frame(restart).nodes, nodeIn(run.frame(restart)));
    if (voter === undefined || voter.vote === 0) continue;
    const refusal = refusalBy(range, voter, restart);
    if (refusal === undefined) continue;
    return {
      type: 'vote-remembered',
      node: voter.id,
      term: voter.term,
      candidate: refusal.candidate,
      covers: ['remembered'],
      isPoint: true,
    };
  }
  return undefined;
}

/** Returns the first refusal of a second vote after `restart`. A vote decides nothing once any node has left its term. */
function refusalBy({ run, to }: Range, voter: NodeView, restart: FrameNumber): FactOf<'VoteRejected'> | undefined {
  for (const step of keyStepsBetween(run.keyEvents(), restart, to)) {
    const frame = run.frame(run.keyEvents().at(step)?.decision ?? step);
    if (frame.nodes.some(({ term }) => term > voter.term)) return undefined;
    const refusal = nodeIn(frame) === voter.id ? frame.facts.find((fact) => fact.type === 'VoteRejected') : undefined;
    if (refusal?.reason === 'already-voted' && refusal.term === voter.term && refusal.voteType === 'MsgVote') return refusal;
  }
  return undefined;
}
