/** Finds the claim about why a leader has lost its place. */
import type { Leadership, RequestFate } from '../../../summary/facts.ts';
import { leadersUpTo } from '../../../summary/summary.ts';
import type { Candidate } from '../../claims/claim.ts';
import { type Fall, fallOf } from '../causes/fall.ts';
import { predecessorOf } from '../news.ts';
import { isSound, type Range } from '../range.ts';

/** Returns the leader's fall, if it happened in this scene. */
export function fallIn(range: Range, leadership: Leadership | undefined): Fall | undefined {
  const { run, from, to } = range;
  if (leadership === undefined || !isSound(range)) return undefined;
  const successor = leadersUpTo(run, to).find(({ term }) => term > leadership.term);
  return fallOf(run, from, leadership, successor);
}

/** Returns the fall of the leader that `winner` has replaced. */
export function fallBefore(range: Range, winner: Leadership | undefined): Fall | undefined {
  return winner && fallIn(range, predecessorOf(range.run, range.to, winner));
}

/** Says that the node which took a request as the leader has since stopped itself. */
export function stopAfterRequest(range: Range, { node, appended, frame }: RequestFate): Candidate {
  const taker = appended?.node ?? node;
  const leadership = range.summary.leaders.find((each) => each.node === taker && (each.end?.frame ?? 0) >= frame);
  const fall = fallIn(range, leadership);
  return fall?.type === 'stop' ? fallClaim(fall) : undefined;
}

/** `isLatest`: the headline counts several leaders, and this fall was the last. */
export function fallClaim(fall: Fall | undefined, isLatest: boolean = false): Candidate {
  if (fall === undefined) return undefined;
  const { leader } = fall;
  if (fall.type === 'stop') return { type: 'leader-stopped', leader, isDiskFull: fall.isDiskFull, isLatest, covers: [`stop ${leader}`] };
  const { follower, cause } = fall;
  return cause === undefined
    ? { type: 'heard-nothing', follower, leader, isLatest }
    : { type: 'timed-out', follower, leader, cause, isLatest };
}

/** True if the claim about the fall names a fault. */
export function namesFault(fall: Fall): boolean {
  return fall.type === 'stop' || fall.cause !== undefined;
}

/** True if the scene's commands do not show why the leader fell. Nothing shows a stop, which can come long after its fault. */
export function isHiddenFault(fall: Fall): boolean {
  return fall.type === 'stop' || fall.predatesScene;
}
