import type { VirtualTime } from '#sim';
import type { NarratedRun } from '../step/run.ts';
import type { Summary } from '../summary/facts.ts';

/** Returns how long no node was in the leader's role, from the start until `end`. */
export function leaderlessTime(run: Pick<NarratedRun, 'frame'>, { leaders }: Pick<Summary, 'leaders'>, end: VirtualTime): VirtualTime {
  let total = 0;
  let ledUntil = 0;
  for (const leader of leaders) {
    total += Math.max(0, run.frame(leader.frame).time - ledUntil);
    ledUntil = Math.max(ledUntil, leader.end === undefined ? end : run.frame(leader.end.frame).time);
  }
  return total + end - ledUntil;
}
