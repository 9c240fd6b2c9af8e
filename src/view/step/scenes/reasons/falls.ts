/** Words why a leader has lost its place. */
import type { Leadership, RequestFate } from '../../../summary/facts.ts';
import { leadersUpTo } from '../../../summary/summary.ts';
import { type Fall, fallOf } from '../causes/fall.ts';
import { predecessorOf } from '../findings.ts';
import { type Candidate, isSound, type SceneScope, telling } from './scope.ts';

/** Returns the leader's fall, if it happened in this scene. */
export function fallIn(scope: SceneScope, leadership: Leadership | undefined): Fall | undefined {
  const { run, from, to } = scope;
  if (leadership === undefined || !isSound(scope)) return undefined;
  const successor = leadersUpTo(run, to).find(({ term }) => term > leadership.term);
  return fallOf(run, from, leadership, successor);
}

/** Returns the fall of the leader that `winner` has replaced. */
export function fallBefore(scope: SceneScope, winner: Leadership | undefined): Fall | undefined {
  return winner && fallIn(scope, predecessorOf(scope.run, scope.to, winner));
}

/** Says that the node which took a request as the leader has since stopped itself. */
export function stopAfterRequest(scope: SceneScope, { node, appended, frame }: RequestFate): Candidate {
  const taker = appended?.node ?? node;
  const leadership = scope.summary.leaders.find((each) => each.node === taker && (each.end?.frame ?? 0) >= frame);
  const fall = fallIn(scope, leadership);
  return fall?.type === 'stop' ? fallText(scope, fall) : undefined;
}

/** `isLatest`: the headline counts several leaders, and this fall was the last. */
export function fallText(scope: SceneScope, fall: Fall | undefined, isLatest: boolean = false): Candidate {
  const words = scope.text.scenes.reason;
  if (fall === undefined) return undefined;
  if (fall.type === 'stop') return telling(scope, { stopped: [fall.leader] }, words.stopped(fall.leader, fall.isDiskFull, isLatest));
  const { follower, leader, cause } = fall;
  return cause === undefined ? words.heardNothing(follower, leader, isLatest) : words.timedOut(follower, leader, cause, isLatest);
}

/** True if the sentence about the fall names a fault. */
export function namesFault(fall: Fall): boolean {
  return fall.type === 'stop' || fall.cause !== undefined;
}

/** True if the scene's commands do not show why the leader fell. Nothing shows a stop, which can come long after its fault. */
export function isHiddenFault(fall: Fall): boolean {
  return fall.type === 'stop' || fall.predatesScene;
}
