/** Judges what became of a request. */
import { type ClusterSetup, type Frame, followsRaft, leaderOf } from '#sim';
import type { RequestFate } from './facts.ts';

/**
 * - `missed`: it is committed, but a later leader lacked it. `lost`: in addition, a copy is gone, and the present leader does not have it.
 * - `mismatch`: a compare-and-swap is committed, and has changed nothing.
 * - `open`: it has neither taken effect nor ended.
 * - `unconfirmed`: a write is committed, but its client has not been told.
 */
export type RequestStatus =
  'lost' | 'missed' | 'stale' | 'discarded' | 'refused' | 'mismatch' | 'unanswered' | 'open' | 'unconfirmed' | 'done';

/** `frame` is the last step of the summary. */
export function statusOf(fate: RequestFate, frame: Frame): RequestStatus {
  const { kind, answered, committed, refused } = fate;
  if (fate.missed !== undefined) return isLost(fate, frame) ? 'lost' : 'missed';
  if (kind.type === 'read' && answered?.result.ok) return answered.isStale ? 'stale' : 'done';
  if (fate.completed !== undefined) return 'done';
  if (answered?.result.ok === false && answered.result.reason === 'cas-mismatch') return 'mismatch';
  if (refused !== undefined || (answered?.result.ok === false && committed === undefined)) return 'refused';
  if (kind.type === 'read') return fate.isAwaited ? 'open' : 'unanswered';
  if (committed !== undefined) return fate.isAwaited || fate.abandoned !== undefined ? 'unconfirmed' : 'done';
  return fate.discarded === undefined || fate.isRetrying ? 'open' : 'discarded';
}

function isLost({ overwritten, discarded, holders }: RequestFate, frame: Frame): boolean {
  return (overwritten ?? discarded) !== undefined && !holders.includes(leaderOf(frame)?.id ?? 0);
}

export function hasSucceeded(status: RequestStatus): boolean {
  return status === 'done' || status === 'unconfirmed';
}

/** Without its response, the result of a compare-and-swap is unknown. */
export function hasTakenEffect({ kind, answered }: RequestFate): boolean {
  return kind.type === 'write' && (kind.op.type !== 'cas' || answered?.result.ok === true);
}

/** True if the request can never commit. A client that retries, or a forwarded copy, could still cause another entry. */
export function isDoomed({ superseded, isRetrying }: RequestFate, frame: Frame, setup: ClusterSetup): boolean {
  const isForwarded = frame.flights.some(({ message, status }) => message.type === 'MsgProp' && status !== 'lost');
  return superseded !== undefined && followsRaft(setup) && keepsCommits(frame) && !isForwarded && !isRetrying;
}

/** Returns true if no committed write can have been lost: no property is violated, and every disk has kept what it confirmed. */
export function keepsCommits({ violations, nodes }: Frame): boolean {
  return violations.length === 0 && !nodes.some(({ faults }) => faults.beyondModel);
}
