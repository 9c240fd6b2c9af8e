/** The clients' calls in all regions, so that a request has one outcome whichever region is shown. */

import type { ClientCall, Frame, VirtualTime } from '#sim';

export interface RegionCall extends ClientCall {
  /** Absent in a cluster with one group. */
  readonly region?: number;
}

/** Returns the calls in the order of sending. An attempt that a region refused counts as pending until a retry replaces it, or the client gives up. */
export function callsOfAllRegions({ regions, calls, time }: Frame, timeout: VirtualTime): readonly RegionCall[] {
  if (regions === undefined) return calls;
  const attempts = regions.flatMap((own, position) => own.calls.map((call) => ({ ...call, region: position + 1 })));
  const requests: RegionCall[] = [];
  const refused = new Map<string, RegionCall>();
  for (const attempt of attempts.sort((a, b) => a.askedIn - b.askedIn)) {
    const earlier = refused.get(attempt.op.key);
    const isRetry =
      earlier !== undefined &&
      earlier.endedAt <= attempt.askedAt &&
      attempt.askedAt < earlier.askedAt + timeout &&
      JSON.stringify(earlier.op) === JSON.stringify(attempt.op);
    if (isRetry) {
      requests.splice(requests.indexOf(earlier), 1);
      refused.delete(attempt.op.key);
      attempt.askedAt = earlier.askedAt;
    }
    if (attempt.result !== undefined && 'refused' in attempt.result) {
      if (time < attempt.askedAt + timeout) attempt.status = 'pending';
      refused.set(attempt.op.key, attempt);
    }
    requests.push(attempt);
  }
  return requests;
}
