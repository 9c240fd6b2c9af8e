/** Finds a steady client that waits for a replaced leader, and so feels far more than the cluster's outage. */
import type { NodeId } from '#raft';
import { type ClientCall, type Frame, type FrameNumber, isRunning, isSteadyWrite, leaderOf, nodeOf, paceOf } from '#sim';
import type { Candidate } from '../claims/claim.ts';
import type { Range } from './range.ts';

export function stalledClient({ run, scene, from, to, frame, summary, previousStep = from }: Range): Candidate {
  if (scene === undefined || summary.steady === undefined) return undefined;
  const stalledIn = (then: Frame): ClientCall | undefined => {
    const leader = leaderOf(then);
    // A stale leader of an earlier term has replaced no one.
    const isReplaced = (node: NodeId, askedIn: FrameNumber): boolean =>
      leader !== undefined && leader.id !== node && leader.term > (nodeOf(run.frame(askedIn).nodes, node)?.term ?? 0);
    const isStalled = ({ status, attempts, node, askedIn }: ClientCall): boolean =>
      status === 'pending' && attempts === 1 && isReplaced(node, askedIn) && isSteadyWrite(run.frame(askedIn));
    return isRunning(leader) ? then.calls.find(isStalled) : undefined;
  };
  const traits = { type: 'client-stalled', covers: ['stall'], isPoint: true } as const;
  for (let step = to; step > previousStep; step -= 1) {
    const { event, time, calls } = run.frame(step);
    const before = run.frame(step - 1);
    const call = calls === before.calls ? undefined : stalledIn(before);
    if (call === undefined) continue;
    const hasGivenUp = (event.type === 'call-timeout' || event.type === 'retry') && event.call === call.call;
    // An old leader that answers within the longest timeout has cost the client no more than a failover does.
    const isLate = time - call.askedAt > 2 * paceOf(run.setup()).election;
    const isAnswered = calls.some(({ call: id, status }) => id === call.call && status === 'answered');
    if (hasGivenUp || (isLate && isAnswered)) return { ...traits, node: call.node, time: time - call.askedAt };
  }
  const call = stalledIn(frame);
  return call && { ...traits, node: call.node, time: undefined };
}
