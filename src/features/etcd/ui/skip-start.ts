/** Spares a new cluster's first command the wait for an election. */
import type { Session } from '#session';
import { type Frame, lastIndexOf, leaderOf } from '#sim';

/** A cluster that has not started after this many election timeouts gets the command anyway. */
const LONGEST_START = 10;

/** Goes to the end of a new cluster's start, which stays in the run. Does nothing in any other run. */
export async function skipStart(session: Session): Promise<void> {
  if (!isStarting(session)) return;
  const { electionTick, tick } = session.setup();
  await session.runUntil({ name: 'etcd', happens: (_, frame) => hasStarted(frame), within: LONGEST_START * electionTick * tick });
}

/** A user who steps by hand, or who has already given a command, wants to see the start. */
function isStarting(session: Session): boolean {
  const { cursor, acts, isStepping } = session.store.getState();
  const frame = session.frame(cursor);
  return acts === 0 && !isStepping && frame.manual === undefined && !hasStarted(frame);
}

/** Returns true once the members have applied the entries with which they introduce themselves. */
function hasStarted(frame: Frame): boolean {
  const leader = leaderOf(frame);
  if (leader === undefined) return false;
  const isIdle = frame.flights.every(({ message: { type } }) => type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp');
  return isIdle && frame.nodes.every(({ id, applied }) => !leader.conf.voters.includes(id) || applied === lastIndexOf(leader.log));
}
