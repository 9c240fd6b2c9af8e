/**
 * Playing by meaning: near a moment time goes so slowly that a message flies for a second and a quarter; the farther away the last and the
 * next moment are, the faster it goes. Virtual times are microseconds, real ones seconds.
 */
import type { VirtualTime } from '../../command.ts';
import type { ClusterSetup } from '../../setup.ts';

/** Seconds that a typical flight is seen near a moment. */
const FLIGHT = 1.25;
/** How strongly time is drawn on by the distance to the moments around it, per second. */
const PULL = 5;
/** Shortest election timeouts in a second, at most. */
const TOP = 10;

export interface Pace {
  /** A typical flight. */
  readonly flight: VirtualTime;
  /** The shortest election timeout. */
  readonly election: VirtualTime;
  /** Between two heartbeats. */
  readonly heartbeat: VirtualTime;
}

export function paceOf({ latency, jitter, tick, electionTick, heartbeatTick }: ClusterSetup): Pace {
  return { flight: Math.max(1_000, latency + jitter / 2), election: tick * electionTick, heartbeat: tick * heartbeatTick };
}

/** Virtual microseconds a second, so far behind the last moment and before the next one. `top`: election timeouts a second at most. */
export function speedAt({ flight, election }: Pace, back: VirtualTime, ahead: VirtualTime, top = TOP): number {
  return Math.min(top * election, flight / FLIGHT + PULL * Math.max(0, Math.min(back, ahead) - flight));
}

/** Seconds from `from` behind a moment to the next one, `gap` behind it, at that speed. */
export function crossing(pace: Pace, gap: VirtualTime, from: VirtualTime = 0, top = TOP): number {
  const half = gap / 2;
  return from <= half ? 2 * leaving(pace, half, top) - leaving(pace, from, top) : leaving(pace, Math.max(0, gap - from), top);
}

/** Seconds for the first `way` behind a moment, with the next one far off: the integral over 1 / speed. */
function leaving({ flight, election }: Pace, way: VirtualTime, top: number): number {
  const slow = Math.min(flight / FLIGHT, top * election);
  if (way <= flight) return way / slow;
  const fastest = flight + Math.max(0, top * election - slow) / PULL;
  const drawn = Math.min(way, fastest) - flight;
  const seconds = flight / slow + logOf(1 + (PULL * drawn) / slow) / PULL;
  return way <= fastest ? seconds : seconds + (way - fastest) / (top * election);
}

/** The natural logarithm from 1 on, to four digits: the platform's own differs between engines in its last ones, and so would what is told. */
function logOf(value: number): number {
  let [rest, doublings] = [value, 0];
  for (; rest > 2; rest /= 2) doublings += 1;
  const s = (rest - 1) / (rest + 1);
  return Math.LN2 * doublings + 2 * s * (1 + (s * s) / 3 + (s * s * s * s) / 5);
}
