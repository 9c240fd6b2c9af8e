/** Which leader is stale, and which can commit, where the picture would leave that open. */
import type { NodeId } from '#raft';
import type { ClusterSetup, Frame } from '#sim';
import { DEFAULT_SETUP, lastIdOf } from '#sim';
import { supersedingTerm } from '../frame/election.ts';
import { leaderForecast } from './forecast.ts';
import { sidesOf } from './partition.ts';

/** `stale`: a later term has superseded it. Whether its side can commit is for the side's badge to say. */
export type Standing = 'stale' | 'can-commit' | 'cannot-commit';

const ALONE: ReadonlyMap<NodeId, Standing> = new Map();

/** Whether some cut lies within a side, such as a one-way cut. No band's heading then says what it does to the leader. */
export function hasCutWithinSide({ nodes, links }: Frame): boolean {
  const sides = sidesOf(nodes.length, links);
  return links.some(({ cut, from, to }) => cut && sides.some((side) => side.includes(from) && side.includes(to)));
}

/**
 * Empty unless a leader is stale, there are several, or no band's heading says what the cuts do, which is `isAmidCuts`.
 * Omits a leader that may or may not commit.
 */
export function rivalLeaders(
  frame: Frame,
  setup: ClusterSetup = DEFAULT_SETUP,
  isAmidCuts: boolean = hasCutWithinSide(frame),
): ReadonlyMap<NodeId, Standing> {
  const leaders = frame.nodes.filter((node) => node.health === 'up' && node.state === 'StateLeader');
  const stale = leaders.filter((leader) => supersedingTerm(frame, leader) !== undefined);
  if (leaders.length < 2 && stale.length === 0 && !isAmidCuts) return ALONE;
  const standings = new Map<NodeId, Standing>();
  for (const leader of leaders) {
    const standing = stale.includes(leader) ? 'stale' : leaderForecast(frame, setup, leader);
    const last = lastIdOf(leader.log);
    // The forecast is about new entries. Beside an older entry that must wait, it would be misread.
    if (standing === 'can-commit' && last.index > leader.commit && last.term < leader.term) continue;
    if (standing !== 'uncertain') standings.set(leader.id, standing);
  }
  return standings;
}
