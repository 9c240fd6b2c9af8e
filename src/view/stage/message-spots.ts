/** Places messages so that none covers a label: a message slides along its link, and shrinks to its sign where its label has no room. */
import { sum } from 'd3';
import { fractions } from './candidates.ts';
import type { LinkCurve, Point } from './layout.ts';
import { curvePoint } from './layout.ts';
import type { Area, Size, Space } from './space.ts';
import { overlaps } from './space.ts';

export const SIGN: Size = { width: 12, height: 12 };

/** A message, or a client's request or response, on its way. Positions are fractions of its curve. */
export interface Traveller {
  readonly key: string;
  /** The same for all that travel in one direction of one link. */
  readonly lane: string;
  readonly curve: LinkCurve;
  /** How much of its trip is done (0..1). */
  readonly progress: number;
  /** Where it would be if it were alone. */
  readonly wanted: number;
  /** Where its trip ends. */
  readonly end: number;
  /** The range in which it may slide. */
  readonly least: number;
  readonly most: number;
  /** Undefined if it is always a sign. */
  readonly label: Size | undefined;
  /** It is placed before all others. */
  readonly isSelected: boolean;
}

export interface Spot {
  readonly part: number;
  /** Pixels to the right of the curve. */
  readonly aside: number;
  readonly hasLabel: boolean;
}

function lengthOf({ from, to }: LinkCurve): number {
  return Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
}

export function spotPoint(curve: LinkCurve, { part, aside }: Pick<Spot, 'part' | 'aside'>): Point {
  const { x, y } = curvePoint(curve, part);
  const scale = aside / lengthOf(curve);
  return { x: x - (curve.to.y - curve.from.y) * scale, y: y + (curve.to.x - curve.from.x) * scale };
}

export function spotArea({ curve, label }: Traveller, spot: Spot): Area {
  return { ...spotPoint(curve, spot), ...(spot.hasLabel && label !== undefined ? label : SIGN) };
}

/** The fraction of a curve that an area on it covers. */
export function spanOn(curve: LinkCurve, { width, height }: Size): number {
  const [dx, dy] = [Math.abs(curve.to.x - curve.from.x), Math.abs(curve.to.y - curve.from.y)];
  return Math.min((width + 3) / Math.max(1, dx), (height + 3) / Math.max(1, dy));
}

/** The sideways offsets that are tried, in pixels. A label stays close enough to be read as part of its link. */
const ASIDE = { label: [0, 9, -9, 18], sign: [0, 7, -7, 14, -14, 21, -21, 28, -28, 35, -35] } as const;

/** The fraction of a lane that labels may fill. */
const ROOMY_LANE = 0.7;

/** Pixels by which the corner of a label on a slanted link keeps it away from its sender. */
const CORNER = 24;

/** Orders each lane from its head to its tail, and spreads the wanted places so that the labels would not overlap. */
function lanesOf(travellers: readonly Traveller[]): readonly (readonly Traveller[])[] {
  const lanes = new Map<string, Traveller[]>();
  for (const traveller of travellers) lanes.set(traveller.lane, [...(lanes.get(traveller.lane) ?? []), traveller]);
  return [...lanes.values()].map((lane) => {
    const ordered = lane.sort((a, b) => b.progress - a.progress);
    const labelSpans = ordered.map(({ curve, label }) => spanOn(curve, label ?? SIGN));
    // Each leaves room behind itself for the labels of those that follow, or on a short link for their signs.
    const isRoomy = sum(labelSpans) < ROOMY_LANE;
    const spans = isRoomy ? labelSpans : ordered.map(({ curve }) => spanOn(curve, SIGN));
    return ordered.map((each, i) => {
      const behind = sum(spans.slice(i + 1));
      const least = behind === 0 ? 0 : behind + (labelSpans[i] ?? 0) / 2 + (isRoomy ? CORNER / lengthOf(each.curve) : 0);
      return { ...each, wanted: Math.max(each.wanted, Math.min(least, each.end)) };
    });
  });
}

/**
 * Places labels first, then signs. Messages in one lane keep their order where there is room. As a last resort a sign may lie on another
 * sign, but never on a node or on text: a message with no such place near its link gets no spot.
 */
export function placeMessages(space: Space, travellers: readonly Traveller[]): ReadonlyMap<string, Spot> {
  const spots = placeInTurn(space, travellers);
  const unplaced = travellers.filter(({ key }) => !spots.has(key)).map(({ curve, wanted }) => ({ ...curvePoint(curve, wanted), ...SIGN }));
  if (unplaced.length === 0) return spots;
  // Showing every message matters more than showing labels, so the labels near the unplaced ones give way.
  const labelled = travellers.flatMap((traveller) => {
    const spot = spots.get(traveller.key);
    return spot?.hasLabel === true ? [{ traveller, area: spotArea(traveller, spot) }] : [];
  });
  const kept = labelled
    .filter(({ area }) => !unplaced.some((other) => overlaps(area, other, 2 * SIGN.width)))
    .map((each) => each.traveller);
  if (kept.length === labelled.length) return spots;
  const reduced = travellers.map((traveller) => (kept.includes(traveller) ? traveller : { ...traveller, label: undefined }));
  return placeMessages(space, reduced);
}

function placeInTurn(space: Space, travellers: readonly Traveller[]): ReadonlyMap<string, Spot> {
  const spots = new Map<string, Spot>();
  const queue = lanesOf(travellers)
    .flatMap((lane) => lane.map((traveller, place) => ({ traveller, lane, place })))
    .sort((a, b) => Number(b.traveller.isSelected) - Number(a.traveller.isSelected) || a.place - b.place);
  const pass = (free: () => Space, hasLabel: boolean, asides: readonly number[], keepsOrder: boolean) => {
    for (const { traveller, lane, place } of queue) {
      if (spots.has(traveller.key) || (hasLabel && traveller.label === undefined)) continue;
      const parts = (others: readonly Traveller[]) => (keepsOrder ? others.flatMap(({ key }) => spots.get(key)?.part ?? []) : []);
      const least = Math.max(traveller.least, ...parts(lane.slice(place + 1)));
      const most = Math.min(traveller.most, ...parts(lane.slice(0, place)));
      const found = free().place(candidates(traveller, hasLabel, asides, least, most));
      if (found !== undefined) spots.set(traveller.key, found.spot);
    }
  };
  const labels = space.fork();
  const signs = labels.fork();
  pass(() => labels, true, ASIDE.label, true);
  pass(() => signs, false, ASIDE.sign, true);
  pass(() => signs, false, ASIDE.sign, false);
  pass(() => labels.fork(), false, ASIDE.sign, false);
  return spots;
}

function* candidates(traveller: Traveller, hasLabel: boolean, asides: readonly number[], least: number, most: number) {
  for (const aside of asides) {
    for (const part of fractions(traveller.wanted, lengthOf(traveller.curve), least, most)) {
      const spot: Spot = { part, aside, hasLabel };
      yield { ...spotArea(traveller, spot), spot };
    }
  }
}
