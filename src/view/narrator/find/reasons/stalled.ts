/** Says why a running follower gets no entries. */
import type { NodeId } from '#raft';
import { leaderOf, nodeOf } from '#sim';
import type { Candidate } from '../../claims/claim.ts';
import { firstStall, stallOf } from '../causes/stall.ts';
import type { SceneScope } from '../news.ts';

/** Returns the stalled followers. A stall can pass quickly, so a scene that has not settled needs one at both of its ends. */
function stalledFollowers({ run, from, frame, state }: SceneScope): readonly NodeId[] {
  const leader = leaderOf(frame);
  const start = run.frame(from + 1);
  const isStalled = (id: NodeId): boolean => {
    const stall = stallOf(frame, leader, id);
    if (stall === undefined) return false;
    return state !== undefined || stall === 'snapshot' || stallOf(start, nodeOf(start.nodes, leader?.id ?? 0), id) !== undefined;
  };
  return frame.nodes.map(({ id }) => id).filter(isStalled);
}

/** Explains the first stalled follower that concerns the headline. */
export function stalledFollower(scope: SceneScope, isConcerned: (id: NodeId) => boolean = () => true): Candidate {
  const { frame } = scope;
  return firstStall(frame, leaderOf(frame), stalledFollowers(scope).filter(isConcerned));
}
