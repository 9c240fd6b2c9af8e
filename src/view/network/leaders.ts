/** Two nodes that are leader at the same time, as after a partition: which one is stale, and which one can commit. */
import type { NodeId } from '#raft';
import type { ClusterSetup, Frame } from '#sim';
import { DEFAULT_SETUP, lastIdOf } from '#sim';
import { supersedingTerm } from '../frame/election.ts';
import { leaderForecast } from './forecast.ts';

/** `stale`: a later term has superseded it. Whether its side can commit is for the side's badge to say. */
export type Standing = 'stale' | 'can-commit' | 'cannot-commit';

const ALONE: ReadonlyMap<NodeId, Standing> = new Map();

/** Empty unless a leader is stale or there are several. Omits a leader that may or may not commit. */
export function rivalLeaders(frame: Frame, setup: ClusterSetup = DEFAULT_SETUP): ReadonlyMap<NodeId, Standing> {
  const leaders = frame.nodes.filter((node) => node.health === 'up' && node.state === 'StateLeader');
  const stale = leaders.filter((leader) => supersedingTerm(frame, leader) !== undefined);
  if (leaders.length < 2 && stale.length === 0) return ALONE;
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
