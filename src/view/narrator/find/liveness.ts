/** Finds why no leader can be elected, commit or last. */
import type { NodeId } from '#raft';
import { Channels, churnOf, deafTo, fewestOf, ignoresRivals, impasseOf, isRunning, leaderOf, type NodeView, nodeOf, threatsOf } from '#sim';
import { needsExplanation } from '../../network/liveness-text.ts';
import type { Leadership } from '../../summary/facts.ts';
import { candidaciesBetween } from '../../summary/summary.ts';
import type { Candidate, ClaimOf } from '../claims/claim.ts';
import { nodesOf, OUTAGE } from '../claims/instances.ts';
import { MANY, type Range } from './range.ts';

/** Returns undefined if a count of voters explains the impasse. `lacksCount`: no other claim has that count. */
export function impasseIn({ run, frame }: Range, lacksCount: boolean): ClaimOf<'impasse'> | undefined {
  const impasse = frame.violations.length === 0 ? impasseOf(frame, run.setup()) : undefined;
  if (impasse === undefined || !(needsExplanation(impasse) || (lacksCount && impasse.hubs.length === 0))) return undefined;
  return { type: 'impasse', impasse, role: 'impasse', covers: OUTAGE };
}

export function reasonOfImpasse({ impasse }: ClaimOf<'impasse'>): ClaimOf<'impasse-reason'> {
  return { type: 'impasse-reason', impasse, covers: OUTAGE };
}

/** Says that no leader can last, if that is certain. Otherwise it says what has deposed each of the latest leaders. */
export function churnIn(range: Range): Candidate {
  const { run, frame, summary, state } = range;
  if (frame.violations.length > 0 || frame.links.length === 0) return undefined;
  const fallen = summary.leaders.filter(({ end }) => end !== undefined).slice(-MANY);
  const deposers = fallen.map((leadership) => deposersOf(range, leadership));
  // A run that has settled may have found a leader that stays.
  const goesOn = state === undefined || restlessNodes(range).length > 0;
  const isRecurring = goesOn && fallen.length === MANY && deposers.every(({ length }) => length > 0);
  const leaders = nodesOf(fallen);
  const isOtherLeader = (ids: readonly NodeId[]): boolean => ids.some((id) => leaders.includes(id));
  if (isRecurring && leaders.length === 2 && deposers.every(isOtherLeader)) return { type: 'duel', nodes: leaders, covers: OUTAGE };
  const churn = churnOf(frame, run.setup());
  if (churn !== undefined) return { type: 'no-leader-lasts', deaf: churn.deaf, covers: OUTAGE };
  return isRecurring ? { type: 'deposed-again', deaf: fewestOf(deposers), covers: OUTAGE } : undefined;
}

/** Warns that the present leader will or may be deposed. Elections can be so far apart that the run looks settled between them. */
export function threatToLeader(range: Range): Candidate {
  const { run, frame } = range;
  const leader = leaderOf(frame);
  if (leader === undefined || frame.violations.length > 0) return undefined;
  const [certain] = threatsOf(frame, run.setup()).get(leader.id) ?? [];
  const deaf = certain ?? restlessNodes(range)[0];
  return deaf === undefined ? undefined : { type: 'will-fall', leader: leader.id, deaf, isCertain: certain !== undefined };
}

/** Returns the voters that hear no leader, and whose elections nothing keeps from the present one. */
function restlessNodes({ run, frame }: Range): readonly NodeId[] {
  const setup = run.setup();
  const leader = leaderOf(frame);
  if (!isRunning(leader) || setup.preVote || ignoresRivals(setup)) return [];
  const channels = new Channels(frame, setup);
  const leaders = frame.nodes.filter(({ state }) => state === 'StateLeader');
  return deafTo(frame, setup, leader).filter((id) => {
    const node = nodeOf(frame.nodes, id) as NodeView;
    return leaders.every((other) => other !== node && (other.term < node.term || !channels.mayHear(node, other)));
  });
}

/** Returns the nodes that could not hear the leader, and had campaigned in a later term by the time that it fell. */
function deposersOf({ run, frame, summary }: Range, { node, term, end }: Leadership): readonly NodeId[] {
  if (end?.cause !== 'later-term') return [];
  const then = run.frame(end.frame);
  if (then.links !== frame.links) return [];
  const campaigners = nodesOf(candidaciesBetween(run, summary.from, end.frame).filter((candidacy) => candidacy.term > term));
  return deafTo(then, run.setup(), nodeOf(then.nodes, node) as NodeView).filter((id) => campaigners.includes(id));
}
