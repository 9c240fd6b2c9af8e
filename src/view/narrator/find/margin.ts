/** Finds how a scene has changed the voters on which its leader can count. */
import type { NodeId } from '#raft';
import { isRunning, leaderOf, mapPair, type NodeView, nodeOf, type Pair } from '#sim';
import { configurationOf, isVoter } from '../../network/reach.ts';
import type { Absence } from '../claims/followers.ts';
import { acknowledgersOf } from '../range/leader-states.ts';
import { isServing, type Range } from './range.ts';
import { absencesOf } from './reasons/absent-voters.ts';

export function hasNewMargin({ run, from, frame }: Range, leader: NodeView): boolean {
  const start = run.frame(from);
  const earlier = nodeOf(start.nodes, leader.id);
  if (!isRunning(earlier) || earlier.state !== 'StateLeader') return true;
  return JSON.stringify(acknowledgersOf(start, run.setup(), earlier)) !== JSON.stringify(acknowledgersOf(frame, run.setup(), leader));
}

/** Returns the voters that a serving leader lacked before the scene, and those that it lacks now. */
function absencesAround(range: Range): Pair<readonly Absence[]> {
  const { run, from, frame, scene } = range;
  const leader = leaderOf(frame);
  const start = run.frame(from);
  const earlier = nodeOf(start.nodes, leader?.id ?? 0);
  if (scene === undefined || !isRunning(leader) || !isRunning(earlier) || earlier.term !== leader.term || !isServing(range))
    return [[], []];
  return [absencesOf(start, run.setup(), earlier), absencesOf(frame, run.setup(), leader)];
}

/** Returns all voters that the leader lacks. The list is empty unless it has lost one of them in this scene. */
export function lostVoters(range: Range): readonly Absence[] {
  const [earlier, absences] = absencesAround(range);
  return idsOf(absences).every((id) => idsOf(earlier).includes(id)) ? [] : absences;
}

/** Returns the voters that were absent before the scene, and can acknowledge the leader's entries now. */
export function regainedVoters(range: Range): readonly NodeId[] {
  const [earlier, absences] = mapPair(absencesAround(range), idsOf);
  const conf = configurationOf(range.frame);
  return earlier.filter((id) => !absences.includes(id) && isVoter(conf, id)).sort((a, b) => a - b);
}

function idsOf(absences: readonly Absence[]): readonly NodeId[] {
  return absences.flatMap(({ nodes }) => nodes);
}
