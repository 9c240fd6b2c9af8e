/** The clients' requests in a cluster with regions. A frame lists calls, and a redirected request makes several, even in different regions. */
import type { ClientOp } from '#node';
import { type ClientCall, changeFrame, type Frame, type FrameNumber, type VirtualTime } from '#sim';

interface Request {
  readonly since: VirtualTime;
  /** The frames in which its calls were made. */
  readonly attempts: FrameNumber[];
  /** Its number among all requests, under `undefined`, and among those of each region that it has reached. */
  readonly numbers: Map<number | undefined, number>;
}

/** Joins the calls of a run into requests. It must see every frame, because a frame holds only the latest calls of each region. */
export class RegionRequests {
  readonly #callTimeout: VirtualTime;
  readonly #byAttempt = new Map<FrameNumber, Request>();
  /** A redirected call has the same operation object as the call before it. */
  readonly #byOperation = new WeakMap<ClientOp, Request>();
  readonly #counts = new Map<number | undefined, number>();

  constructor(callTimeout: VirtualTime) {
    this.#callTimeout = callTimeout;
  }

  note({ regions, number }: Frame): void {
    const region = (regions?.findIndex((each) => each.number === number) ?? -1) + 1;
    const own = regions?.[region - 1];
    const call = own?.calls.at(-1);
    if (call?.askedIn !== number) return;
    const earlier = own?.event.type === 'retry' ? this.#byOperation.get(call.op) : undefined;
    const request: Request = earlier ?? { since: call.askedAt, attempts: [], numbers: new Map() };
    request.attempts.push(number);
    this.#byAttempt.set(number, request);
    this.#byOperation.set(call.op, request);
    for (const scope of [undefined, region].filter((each) => !request.numbers.has(each))) {
      const count = (this.#counts.get(scope) ?? 0) + 1;
      this.#counts.set(scope, count);
      request.numbers.set(scope, count);
    }
  }

  /** Returns the frame with one call for each request that has reached `region`, or any region. That call is the request's latest. */
  inFrame(frame: Frame, region: number | undefined, now: VirtualTime): Frame {
    if (frame.regions === undefined) return frame;
    const calls = frame.regions
      .flatMap((each) => each.calls)
      .flatMap((call): ClientCall | [] => {
        const request = this.#byAttempt.get(call.askedIn);
        const number = request?.numbers.get(region);
        if (number === undefined || request?.attempts.findLast((attempt) => attempt <= frame.number) !== call.askedIn) return [];
        if (call.result === undefined || !('refused' in call.result)) return { ...call, call: number };
        // The client tries again after a refusal, until its time is up.
        return { ...call, call: number, status: now < request.since + this.#callTimeout ? 'pending' : 'unknown', result: undefined };
      });
    return changeFrame(frame, { calls: calls.sort((a, b) => a.call - b.call) });
  }
}
