/** Says why an outcome's cluster makes no progress. Scenes, the summary and comparisons share these sentences. */
import type { NodeId } from '#raft';
import {
  Channels,
  deafTo,
  type Frame,
  fewestOf,
  ignoresRivals,
  impasseOf,
  isRunning,
  leaderOf,
  type NodeView,
  nodeOf,
  threatsOf,
} from '#sim';
import { churnText, impasseHeadline, impasseReason, needsExplanation } from '../../network/liveness-text.ts';
import type { Leadership, Summary } from '../../summary/facts.ts';
import { candidaciesBetween } from '../../summary/summary.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import type { NarratedRun } from '../run.ts';
import { nodesOf, type Told } from './changes.ts';
import { MANY } from './headline.ts';
import type { SettledState } from './outcome.ts';

export interface LivenessScope {
  readonly run: NarratedRun;
  /** The last frame of the summary. */
  readonly frame: Frame;
  readonly summary: Summary;
  readonly state: SettledState | undefined;
  readonly text: Catalogue;
}

interface ImpasseWords {
  readonly verdict: string;
  readonly reason: string;
}

export const TOLD_OF_LIVENESS: Told = { aspects: ['service', 'no-majority', 'no-leader'] };

/** Returns undefined if a count of voters explains the impasse. `lacksCount`: no other sentence has that count. */
export function impasseWords({ run, frame, text }: LivenessScope, lacksCount: boolean): ImpasseWords | undefined {
  const impasse = frame.violations.length === 0 ? impasseOf(frame, run.setup()) : undefined;
  if (impasse === undefined || !(needsExplanation(impasse) || (lacksCount && impasse.hubs.length === 0))) return undefined;
  return { verdict: impasseHeadline(text, impasse), reason: impasseReason(text, impasse) };
}

/** Says that no leader can last, if that is certain. Otherwise it says what has deposed each of the latest leaders. */
export function churnReason(scope: LivenessScope): string | undefined {
  const { run, frame, summary, state, text } = scope;
  if (frame.violations.length > 0 || frame.links.length === 0) return undefined;
  const fallen = summary.leaders.filter(({ end }) => end !== undefined).slice(-MANY);
  const deposers = fallen.map((leadership) => deposersOf(scope, leadership));
  // A run that has settled may have found a leader that stays.
  const goesOn = state === undefined || restlessNodes(scope).length > 0;
  const isRecurring = goesOn && fallen.length === MANY && deposers.every(({ length }) => length > 0);
  const leaders = nodesOf(fallen);
  const isOtherLeader = (ids: readonly NodeId[]): boolean => ids.some((id) => leaders.includes(id));
  if (isRecurring && leaders.length === 2 && deposers.every(isOtherLeader)) return text.liveness.rivals(leaders);
  return churnText(text, frame, run.setup()) ?? (isRecurring ? text.liveness.recurring(fewestOf(deposers)) : undefined);
}

/** Warns that the present leader will or may be deposed. Elections can be so far apart that the run looks settled between them. */
export function threatToLeader(scope: LivenessScope): string | undefined {
  const { run, frame, text } = scope;
  const leader = leaderOf(frame);
  if (leader === undefined || frame.violations.length > 0) return undefined;
  const [certain] = threatsOf(frame, run.setup()).get(leader.id) ?? [];
  if (certain !== undefined) return text.liveness.leaderFalls(leader.id, certain);
  const [possible] = restlessNodes(scope);
  return possible === undefined ? undefined : text.liveness.leaderMayFall(leader.id, possible);
}

/** Returns the voters that hear no leader, and whose elections nothing keeps from the present one. */
function restlessNodes({ run, frame }: LivenessScope): readonly NodeId[] {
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
function deposersOf({ run, frame, summary }: LivenessScope, { node, term, end }: Leadership): readonly NodeId[] {
  if (end?.cause !== 'later-term') return [];
  const then = run.frame(end.frame);
  if (then.links !== frame.links) return [];
  const campaigners = nodesOf(candidaciesBetween(run, summary.from, end.frame).filter((candidacy) => candidacy.term > term));
  return deafTo(then, run.setup(), nodeOf(then.nodes, node) as NodeView).filter((id) => campaigners.includes(id));
}
