/** The client's plate: which requests it shows, and where it is. */
import type { ClientCall } from '#sim';
import type { Point, StageLayout } from './layout.ts';

export type RequestState = 'waiting' | 'done' | 'failed' | 'unknown';

/** `unknown`: the client got no response, so the request may or may not take effect. */
export function requestState({ status, result }: ClientCall): RequestState {
  if (status === 'pending') return 'waiting';
  return result === undefined ? 'unknown' : result.ok ? 'done' : 'failed';
}

/** Requests that the client's plate has room for. */
const MAX_REQUESTS = 2;

/** Returns the requests for the client's plate, oldest first: those that wait and the one that ended last, as far as there is room. */
export function shownRequests(calls: readonly ClientCall[]): readonly ClientCall[] {
  const ended = calls.filter(({ status }) => status !== 'pending');
  const latest = ended.reduce((best, call) => (best === undefined || call.endedAt >= best.endedAt ? call : best), ended[0]);
  const waiting = calls.filter(({ status }) => status === 'pending');
  // An outcome stays until the next request is sent.
  const isCurrent = latest !== undefined && waiting.every(({ askedAt }) => askedAt < latest.endedAt);
  const kept = waiting.slice(isCurrent ? 1 - MAX_REQUESTS : -MAX_REQUESTS);
  return calls.filter((call) => kept.includes(call) || (isCurrent && call === latest));
}

/** The preferred place of the client's plate: the upper left corner, or under the ring if lines lead from it to the nodes. */
export function clientPlace({ centre, height, terse }: StageLayout, width: number, hasLines: boolean = false): Point {
  return hasLines ? { x: centre.x, y: height - 14 } : terse ? { x: 32, y: 14 } : { x: width / 2 + 16, y: 24 };
}
