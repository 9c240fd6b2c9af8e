/** A client's request on its way to the node that it asks, and the answer on its way back. Clients stand under the ring. */
import type { ClientCall, ClusterSetup, Flight, Frame, VirtualTime } from '#sim';
import type { Point, StageLayout } from './layout.ts';

export interface ClientLeg {
  readonly call: ClientCall;
  readonly isAnswer: boolean;
  readonly from: VirtualTime;
  readonly to: VirtualTime;
}

/** In the run a client's request arrives at once; in the picture it takes half as long as a message at least does. */
export function clientDelay({ latency }: Pick<ClusterSetup, 'latency'>): VirtualTime {
  return latency / 2;
}

/** What flies between clients and nodes at this frame, and until the next. */
export function clientLegs({ calls, time }: Frame, delay: VirtualTime): readonly ClientLeg[] {
  return calls.flatMap((call) => {
    const legs = [{ call, isAnswer: false, from: call.askedAt, to: call.askedAt + delay }];
    if (call.status === 'answered') legs.push({ call, isAnswer: true, from: call.endedAt, to: call.endedAt + delay });
    return legs.filter((leg) => time <= leg.to);
  });
}

/** What the node sends because of a client's request leaves when that has been seen to arrive. */
export function delayOf({ sentIn }: Flight, calls: readonly ClientCall[], delay: VirtualTime): VirtualTime {
  return calls.some(({ askedIn }) => askedIn === sentIn) ? delay : 0;
}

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

/** The preferred place of the client's plate: the middle of the lower edge. */
export function clientPlace({ centre, height }: StageLayout): Point {
  return { x: centre.x, y: height - 14 };
}
