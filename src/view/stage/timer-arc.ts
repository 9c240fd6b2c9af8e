/** The timer ring of a node. All election timers share one scale, so that a shorter arc means less time. */

import { pointRadial } from 'd3';
import type { NodeView, VirtualTime } from '#sim';
import type { Timing } from '../frame/election.ts';
import { timerLeft } from '../frame/election.ts';
import type { Role } from '../frame/looks.ts';
import { DIAMOND } from './node-size.ts';

/** The fraction of the circle that the node's whole timeout takes. The full circle is the longest timeout that can be drawn. */
function shareOf({ state, electionTimeout }: NodeView, { electionTick, electionSpread = electionTick }: Timing): number {
  return state === 'StateLeader' ? 1 : Math.min(1, electionTimeout / (electionTick + electionSpread));
}

/** The fraction of the circle that is left at `now`. */
export function timerArc(node: NodeView, now: VirtualTime, timing: Timing): number {
  return timerLeft(node, now, timing) * shareOf(node, timing);
}

/** SVG path of a timer with `fraction` (0..1) left. An election timer runs along the node's outline; a leader's heartbeat timer is a bar. */
export function timerPath(role: Role, radius: number, fraction: number): string {
  if (fraction <= 0) return '';
  if (role === 'leader') return `M${-radius / 2} ${(radius * 0.78).toFixed(1)}h${(radius * fraction).toFixed(1)}`;
  if (role !== 'candidate' && role !== 'pre-candidate') return arcPath(radius, fraction);
  const point = (left: number): string => {
    const [x, y] = pointRadial((1 - left) * 2 * Math.PI, 1);
    const scale = (radius * DIAMOND) / (Math.abs(x) + Math.abs(y));
    return `${Math.round(x * scale * 10) / 10} ${Math.round(y * scale * 10) / 10}`;
  };
  return `M${[fraction, ...[0.75, 0.5, 0.25, 0].filter((corner) => corner < fraction)].map(point).join('L')}`;
}

/** SVG path of the last `fraction` (0..1) of a circle around (0, 0), clockwise up to the top. Empty for 0. */
export function arcPath(radius: number, fraction: number): string {
  if (fraction <= 0) return '';
  const point = (left: number) =>
    pointRadial((1 - left) * 2 * Math.PI, radius)
      .map((value) => Math.round(value * 100) / 100)
      .join(' ');
  // Two halves, because one arc command cannot draw a full circle.
  const arc = `A${radius} ${radius} 0 0 1 `;
  return `M${point(fraction)}${arc}${point(fraction / 2)}${arc}${point(0)}`;
}
