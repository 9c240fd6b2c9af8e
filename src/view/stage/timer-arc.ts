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

/** The part of the outline, in turns clockwise from the top, that a timer follows. A badge covers the rest. */
const BESIDE_BADGE = { from: -0.365, to: 0.365 };

/**
 * SVG path of a timer with `fraction` (0..1) left. An election timer runs along the node's outline; a leader's heartbeat timer is a bar.
 * `hasBadge`: the timer leaves the bottom of the node free.
 */
export function timerPath(role: Role, radius: number, fraction: number, hasBadge: boolean = false): string {
  if (fraction <= 0) return '';
  if (role === 'leader') return `M${-radius / 2} ${(radius * (hasBadge ? -0.78 : 0.78)).toFixed(1)}h${(radius * fraction).toFixed(1)}`;
  const { from, to } = BESIDE_BADGE;
  const [start, end] = hasBadge ? [from, from + fraction * (to - from)] : [1 - fraction, 1];
  return role === 'candidate' || role === 'pre-candidate' ? diamondPath(radius, start, end) : circlePath(radius, start, end);
}

/** `start` and `end` are turns, clockwise from the top. */
function diamondPath(radius: number, start: number, end: number): string {
  const point = (turn: number): string => {
    const [x, y] = pointRadial(turn * 2 * Math.PI, 1);
    const scale = (radius * DIAMOND) / (Math.abs(x) + Math.abs(y));
    return `${Math.round(x * scale * 10) / 10} ${Math.round(y * scale * 10) / 10}`;
  };
  const corners = [-0.25, 0, 0.25, 0.5, 0.75].filter((corner) => corner > start && corner < end);
  return `M${[start, ...corners, end].map(point).join('L')}`;
}

function circlePath(radius: number, start: number, end: number): string {
  const point = (turn: number): string =>
    pointRadial(turn * 2 * Math.PI, radius)
      .map((value) => Math.round(value * 100) / 100)
      .join(' ');
  // Two halves, because one arc command cannot draw a full circle.
  const arc = `A${radius} ${radius} 0 0 1 `;
  return `M${point(start)}${arc}${point((start + end) / 2)}${arc}${point(end)}`;
}

/** SVG path of the last `fraction` (0..1) of a circle around (0, 0), clockwise up to the top. Empty for 0. */
export function arcPath(radius: number, fraction: number): string {
  return fraction <= 0 ? '' : circlePath(radius, 1 - fraction, 1);
}
