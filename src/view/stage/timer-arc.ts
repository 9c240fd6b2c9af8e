/** The timer ring of a node. All election timers share one scale, so that a shorter arc means less time. */
import type { NodeView, VirtualTime } from '#sim';
import type { Timing } from '../frame/election.ts';
import { earliestTimeout, timerLeft } from '../frame/election.ts';
import { ringPoint } from './ring-point.ts';

/** The fraction of the circle that the node's whole timeout takes. The full circle is the longest timeout that can be drawn. */
function shareOf({ state, electionTimeout }: NodeView, { electionTick }: Timing): number {
  return state === 'StateLeader' ? 1 : Math.min(1, electionTimeout / (2 * electionTick));
}

/** The fraction of the circle that is left at `now`. */
export function timerArc(node: NodeView, now: VirtualTime, timing: Timing): number {
  return timerLeft(node, now, timing) * shareOf(node, timing);
}

/** The fraction of the circle that is left when the minimum election timeout has passed; undefined without an election timer. */
export function earliestArc(node: NodeView, timing: Timing): number | undefined {
  const elapsed = earliestTimeout(node, timing);
  return elapsed === undefined ? undefined : (1 - elapsed) * shareOf(node, timing);
}

/** SVG path of the last `fraction` (0..1) of a circle around (0, 0), clockwise up to the top. Empty for 0. */
export function arcPath(radius: number, fraction: number): string {
  if (fraction <= 0) return '';
  const point = (left: number) =>
    ringPoint((1 - left) * 2 * Math.PI, radius)
      .map((value) => Math.round(value * 100) / 100)
      .join(' ');
  // Two halves, because one arc command cannot draw a full circle.
  const arc = `A${radius} ${radius} 0 0 1 `;
  return `M${point(fraction)}${arc}${point(fraction / 2)}${arc}${point(0)}`;
}
