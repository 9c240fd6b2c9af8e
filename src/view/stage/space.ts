/**
 * How labels without a fixed place find one: each label lists its candidates, best first, and takes the first that is free.
 * A label with no free candidate is left out.
 */
import type { Box, Point } from './layout.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle given by its centre. */
export interface Area extends Point, Size {}

export interface Segment {
  readonly from: Point;
  readonly to: Point;
}

interface Disc extends Point {
  readonly radius: number;
}

/** Pixels kept between two areas. */
export const GAP = 2;

export function overlaps(a: Area, b: Area, gap: number = GAP): boolean {
  return Math.abs(a.x - b.x) < (a.width + b.width) / 2 + gap && Math.abs(a.y - b.y) < (a.height + b.height) / 2 + gap;
}

/** Distance from a point to the nearest point of an area. */
export function distanceTo(area: Area, { x, y }: Point): number {
  const dx = Math.max(0, Math.abs(area.x - x) - area.width / 2);
  const dy = Math.max(0, Math.abs(area.y - y) - area.height / 2);
  return Math.sqrt(dx * dx + dy * dy);
}

export function nearestPoint({ x, y, width, height }: Area, to: Point): Point {
  const clamp = (value: number, middle: number, size: number): number => Math.max(middle - size / 2, Math.min(middle + size / 2, value));
  return { x: clamp(to.x, x, width), y: clamp(to.y, y, height) };
}

export function distanceToSegment({ from, to }: Segment, { x, y }: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const part = Math.max(0, Math.min(1, ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(from.x + dx * part - x, from.y + dy * part - y);
}

/** Whether a segment enters an area that is grown by `margin`. */
export function crosses({ x, y, width, height }: Area, { from, to }: Segment, margin: number = 0): boolean {
  const [halfWidth, halfHeight] = [width / 2 + margin, height / 2 + margin];
  const [dx, dy] = [(to.x - from.x) / 2, (to.y - from.y) / 2];
  const [awayX, awayY] = [from.x + dx - x, from.y + dy - y];
  // The two are apart if a horizontal line, a vertical line or the segment's own line separates them.
  if (Math.abs(awayX) >= halfWidth + Math.abs(dx) || Math.abs(awayY) >= halfHeight + Math.abs(dy)) return false;
  return Math.abs(awayX * dy - awayY * dx) <= halfWidth * Math.abs(dy) + halfHeight * Math.abs(dx);
}

/** The part of a node's disc that its shape fills. An arrow may pass through the rest. */
const CORE = 0.82;

/** The parts of a picture that are taken. */
export class Space {
  readonly bounds: Box;
  readonly #base: Space | undefined;
  readonly #areas: Area[] = [];
  readonly #discs: Disc[] = [];
  readonly #lines: Segment[] = [];

  /** Everything that is taken in `base` is also taken here; `base` itself is never changed. */
  constructor(bounds: Box, base?: Space) {
    this.bounds = bounds;
    this.#base = base;
  }

  fork(): Space {
    return new Space(this.bounds, this);
  }

  take(area: Area): void {
    this.#areas.push(area);
  }

  takeDisc({ x, y }: Point, radius: number): void {
    this.#discs.push({ x, y, radius });
  }

  takeLine(line: Segment): void {
    this.#lines.push(line);
  }

  /** Whether an arrow passes through no label, and no node but the one that it leaves. It may cross other lines. */
  isClear(arrow: Segment): boolean {
    const isSender = (disc: Disc): boolean => Math.hypot(arrow.from.x - disc.x, arrow.from.y - disc.y) < disc.radius;
    if (this.#discs.some((disc) => distanceToSegment(arrow, disc) < CORE * disc.radius && !isSender(disc))) return false;
    return !this.#areas.some((area) => crosses(area, arrow)) && (this.#base?.isClear(arrow) ?? true);
  }

  /** The rectangles that are taken. */
  areas(): readonly Area[] {
    return [...(this.#base?.areas() ?? []), ...this.#areas];
  }

  isFree(area: Area): boolean {
    const { left, right, top, bottom } = this.bounds;
    const { x, y, width, height } = area;
    if (x - width / 2 < left || x + width / 2 > right || y - height / 2 < top || y + height / 2 > bottom) return false;
    if (this.#discs.some((disc) => distanceTo(area, disc) < disc.radius)) return false;
    if (this.#lines.some((line) => crosses(area, line, GAP))) return false;
    return !this.#areas.some((other) => overlaps(area, other)) && (this.#base?.isFree(area) ?? true);
  }

  /** Takes the first free candidate and returns it. */
  place<Candidate extends Area>(candidates: Iterable<Candidate>): Candidate | undefined {
    for (const candidate of candidates) {
      if (!this.isFree(candidate)) continue;
      this.take(candidate);
      return candidate;
    }
    return undefined;
  }
}
