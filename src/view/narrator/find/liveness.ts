/** Finds why no leader can be elected, commit or last. */
import type { NodeId } from '#raft';
import {
  Channels,
  churnOf,
  culpritsOf,
  deafTo,
  ignoresRivals,
  impasseOf,
  isRunning,
  leaderOf,
  type NodeView,
  nodeOf,
  Reach,
  threatsOf,
} from '#sim';
import { needsExplanation } from '../../network/liveness-text.ts';
import type { Leadership } from '../../summary/facts.ts';
import { candidaciesBetween } from '../../summary/summary.ts';
import { type Candidate, type ClaimOf, covering } from '../claims/claim.ts';
import { nodesOf, OUTAGE } from '../claims/instances.ts';
import { unawareNodes } from './members.ts';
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

/** Names the removed nodes whose elections have deposed leaders. */
function disruptiveNodes(range: Range): Candidate {
  const unaware = unawareNodes(range);
  return unaware?.effect === 'deposes' ? covering(OUTAGE, unaware) : undefined;
}

/** Says that no leader can last, if that is certain. Otherwise it says what has deposed each of the latest leaders. */
export function churnIn(range: Range): Candidate {
  const { run, frame, summary, state } = range;
  if (frame.violations.length > 0) return undefined;
  const disruptive = disruptiveNodes(range);
  if (disruptive !== undefined || frame.links.length === 0) return disruptive;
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
  if (!isRecurring) return undefined;
  const reach = new Reach(frame, run.setup());
  const mayLead = frame.nodes.filter((node) => leaders.includes(node.id) || node.state === 'StateLeader' || reach.canGetVotes(node));
  const deaf = mayLead.map((node) => deafTo(frame, run.setup(), node)).filter(({ length }) => length > 0);
  const isSpared = frame.nodes.some((node) => node === leaderOf(frame) && deafTo(frame, run.setup(), node).length === 0);
  return isSpared ? undefined : { type: 'deposed-again', deaf: culpritsOf(deaf, deposers), covers: OUTAGE };
}

/** Warns that the present leader will or may be deposed. Elections can be so far apart that the run looks settled between them. */
export function threatToLeader(range: Range): Candidate {
  const { run, frame } = range;
  const leader = leaderOf(frame);
  if (leader === undefined || frame.violations.length > 0) return undefined;
  const certain = threatsOf(frame, run.setup()).get(leader.id) ?? [];
  const restless = restlessNodes(range);
  // A reason must name every node without which the trouble would go on, even if only some are certain to cause it.
  const deaf = [...new Set([...certain, ...restless])].sort((a, b) => a - b);
  return deaf.length === 0 ? undefined : { type: 'will-fall', leader: leader.id, deaf, isCertain: certain.length === deaf.length };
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

/** Returns the nodes that could not hear the leader, and had campaigned in a term up to the one that deposed it. */
function deposersOf({ run, frame }: Range, { node, term, end }: Leadership): readonly NodeId[] {
  if (end?.cause !== 'later-term') return [];
  const then = run.frame(end.frame);
  if (then.links !== frame.links) return [];
  const campaigners = nodesOf(
    candidaciesBetween(run, 0, end.frame).filter((candidacy) => candidacy.term > term && candidacy.term <= end.term),
  );
  return deafTo(then, run.setup(), nodeOf(then.nodes, node) as NodeView).filter((id) => campaigners.includes(id));
}
