/** Defines the latency of a client's request. The client's mark, the captions, the chart and Compare all show this figure. */

import type { FrameNumber, VirtualTime } from '../command.ts';
import type { ClientCall, Frame } from '../frame.ts';

/**
 * Returns the time from the client's first call to its response. A request that was refused or has timed out has none. Neither has one
 * that was asked before the step `timedSince`, at which Manual last ended, because the time in Manual means nothing.
 */
export function latencyOf({ result, askedIn, askedAt, endedAt }: ClientCall, timedSince: FrameNumber): VirtualTime | undefined {
  const isServed = result !== undefined && (result.ok || result.reason === 'cas-mismatch');
  return isServed && askedIn >= timedSince ? endedAt - askedAt : undefined;
}

/** Returns the value of `timedSince` after a frame. It is infinite during Manual. */
export function timedSinceAfter(timedSince: FrameNumber, { manual, number }: Pick<Frame, 'manual' | 'number'>): FrameNumber {
  return manual === undefined ? Math.min(timedSince, number) : Number.POSITIVE_INFINITY;
}
