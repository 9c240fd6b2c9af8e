/** Tells whether a frame has unfinished business. */
import { type Frame, lastIndexOf, leaderOf, type Moment, type VirtualTime } from '#sim';

/** True while a client waits for a response or a node waits for its disk. Both end by themselves. */
export function isWaiting({ calls, nodes }: Frame): boolean {
  return calls.some(({ status }) => status === 'pending') || nodes.some(({ flushDue, paused }) => flushDue > 0 && !paused);
}

/** True if a command line that was typed after `since` has printed nothing yet. */
export function awaitsOutput(moments: readonly Moment[], since: VirtualTime): boolean {
  const last = moments.findLast(({ type, time }) => type === 'typed' || type === 'printed' || time <= since);
  return last?.type === 'typed' && last.time > since;
}

/** True if one leader has committed its whole log and only its heartbeats are under way. etcd servers and regions have timers of their own. */
export function isSteady(frame: Frame): boolean {
  const leader = leaderOf(frame);
  return (
    leader !== undefined &&
    leader.commit === lastIndexOf(leader.log) &&
    !isWaiting(frame) &&
    frame.placement === undefined &&
    frame.nodes.every(({ health, paused, server, lead }) => health !== 'up' || (!paused && server === undefined && lead === leader.id)) &&
    frame.flights.every(({ status, message: { type } }) => status !== 'held' && (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp'))
  );
}
