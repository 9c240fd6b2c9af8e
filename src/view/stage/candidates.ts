/** Candidate places for a label, best first: around a node, along a line, or near a point. */

import { pointRadial } from 'd3';
import type { Box, Point } from './layout.ts';
import type { Area, Size } from './space.ts';

const DIRECTIONS: readonly Point[] = Array.from({ length: 12 }, (_, i) => {
  const [x, y] = pointRadial((i * Math.PI) / 6, 1).map((value) => Math.round(value * 1000) / 1000) as [number, number];
  return { x, y };
});

/** Pixels that a label keeps from the edge of the picture. */
const EDGE = 2;
/** A font's ascent and outline reach above its line. */
const ASCENT = 3;

/** Unit vectors all around, those closest to `preferred` first. */
export function directions(preferred: Point): readonly Point[] {
  const length = Math.hypot(preferred.x, preferred.y) || 1;
  const cosine = ({ x, y }: Point) => (x * preferred.x + y * preferred.y) / length;
  return DIRECTIONS.toSorted((a, b) => cosine(b) - cosine(a));
}

/** Returns the area within the box that is nearest to the point. */
export function inside({ left, right, top, bottom }: Box, { x, y }: Point, { width, height }: Size): Area {
  const clamp = (value: number, low: number, high: number, size: number) =>
    Math.max(low + size / 2 + EDGE, Math.min(high - size / 2 - EDGE, value));
  return { x: clamp(x, left, right, width), y: clamp(y, top + ASCENT, bottom, height), width, height };
}

/** The area that touches a circle from outside in the given direction, moved into the bounds if necessary. */
export function beside(bounds: Box, centre: Point, radius: number, { x, y }: Point, size: Size): Area {
  const at = { x: centre.x + x * radius + (Math.sign(x) * size.width) / 2, y: centre.y + y * radius + (Math.sign(y) * size.height) / 2 };
  return inside(bounds, at, size);
}

/** Pixels between two candidates on a line. */
const LINE_STEP = 4;

/** Fractions of a line of the given length, from `wanted` outwards, between `least` and `most`. */
export function* fractions(wanted: number, length: number, least: number = 0, most: number = 1): Generator<number> {
  const step = LINE_STEP / Math.max(LINE_STEP, length);
  const start = Math.max(least, Math.min(most, wanted));
  yield start;
  for (let by = step; start + by <= most || start - by >= least; by += step) {
    if (start + by <= most) yield start + by;
    if (start - by >= least) yield start - by;
  }
}

/** Areas on the straight line between two points, nearest to the fraction `wanted` first. */
export function* along(from: Point, to: Point, wanted: number, { width, height }: Size): Generator<Area> {
  for (const part of fractions(wanted, Math.hypot(to.x - from.x, to.y - from.y)))
    yield { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part, width, height };
}

/** Pixels between two candidates near a point. */
const NEAR_STEP = 8;

/** Areas inside the bounds on growing circles around `target`, up to `radius`. */
export function* near(bounds: Box, target: Point, radius: number, size: Size): Generator<Area> {
  const start = inside(bounds, target, size);
  yield start;
  for (let distance = NEAR_STEP; distance <= radius; distance += NEAR_STEP) {
    const count = 4 * Math.ceil((Math.PI * distance) / 2 / NEAR_STEP);
    for (let i = 0; i < count; i++) {
      const [x, y] = pointRadial((i / count) * 2 * Math.PI, distance);
      yield inside(bounds, { x: Math.round(start.x + x), y: Math.round(start.y + y) }, size);
    }
  }
}
