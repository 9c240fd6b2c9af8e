/** Two nodes that are leader at the same time, as after a partition: which one is stale, and which one can commit. */
import type { NodeId } from '#raft';
import type { ClusterSetup, Frame } from '#sim';
import { DEFAULT_SETUP, lastIdOf } from '#sim';
import { leaderForecast } from './forecast.ts';

/** `stale`: a newer term has a leader. Whether its side can commit is for the side's badge to say. */
export type Standing = 'stale' | 'can-commit' | 'cannot-commit';

const ALONE: ReadonlyMap<NodeId, Standing> = new Map();

/** Empty unless there are several leaders. Omits a leader that may or may not commit. */
export function rivalLeaders(frame: Frame, setup: ClusterSetup = DEFAULT_SETUP): ReadonlyMap<NodeId, Standing> {
  const leaders = frame.nodes.filter((node) => node.health === 'up' && node.state === 'StateLeader');
  if (leaders.length < 2) return ALONE;
  const newest = Math.max(...leaders.map(({ term }) => term));
  const standings = new Map<NodeId, Standing>();
  for (const leader of leaders) {
    const standing = leader.term < newest ? 'stale' : leaderForecast(frame, setup, leader);
    const last = lastIdOf(leader.log);
    // The forecast is about new entries. Beside an older entry that must wait, it would be misread.
    if (standing === 'can-commit' && last.index > leader.commit && last.term < leader.term) continue;
    if (standing !== 'uncertain') standings.set(leader.id, standing);
  }
  return standings;
}
