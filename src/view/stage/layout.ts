/**
 * Where things stand on the stage, in pixels of a stage of the given size: nodes on a ring, a curve for each direction of a
 * link (each travels on its own right-hand side, so requests and replies never overlap). Clusters too large for a ring: stage-arc.ts.
 */

import { polygonContains } from 'd3';
import type { NodeId } from '#raft';
import type { Frame, LinkView } from '#sim';
import { pairKey } from '#sim';
import type { Sector, StageLevel } from './level.ts';
import { ringPoint } from './ring-point.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** How much a node shows: everything; no strip of entries; shape and term alone; a dot with the shape of its role. */
export type Detail = 'full' | 'medium' | 'small' | 'dot';

export interface StageLayout {
  readonly width: number;
  readonly height: number;
  readonly centre: Point;
  readonly level: StageLevel;
  /** Of most nodes. */
  readonly detail: Detail;
  /** Where a node's words stand: outside the ring, where no message passes, or over and under the nodes on a stage too narrow for that. */
  readonly words: 'beside' | 'under';
  /** The ring is drawn small beside another view, without words. */
  readonly isInset?: true;
  /** Messages carry the sign of their kind alone. */
  readonly terse: boolean;
  /** Radius of most nodes' shapes. */
  readonly radius: number;
  /** Distance from a node's middle at which messages start and end. */
  readonly reach: number;
  /** Node i stands at places[i - 1]. */
  readonly places: readonly Point[];
  /** Nodes that are drawn with more detail than most. */
  readonly large: ReadonlyMap<NodeId, Detail>;
  /** Groups of nodes in an arc or a field; none in a ring. */
  readonly sectors: readonly PlacedSector[];
  /** Walls between the sides of a partition, where the arrangement gives them; undefined: find them between neighbours. */
  readonly walls: readonly (readonly Point[])[] | undefined;
}

/** A sector where it stands: its middle on the arc, and the place of its words. */
export interface PlacedSector extends Sector {
  readonly middle: Point;
  readonly words: Point;
  /** The line through its rows, and how wide a band round it holds them all. */
  readonly outline: readonly Point[];
  readonly thickness: number;
}

/** Room for a node's words under or beside it, and around it for its timer. */
const LABEL_HEIGHT: Record<Detail, number> = { full: 58, medium: 44, small: 24, dot: 8 };
const LABEL_WIDTH: Record<Detail, number> = { full: 138, medium: 112, small: 48, dot: 16 };
export const TIMER_GAP = 9;
/** Pixels between a timer and the words beside it. */
const WORDS_GAP = 10;
/** On a stage of less, in pixels, there is no room between the nodes for more than signs. */
const TERSE_BELOW = 362;
/** Up to so many nodes stand far enough apart for words between them. */
const RING = 7;
/** With more, two of them stand right over each other at the sides. */
const CLOSE = 5;
/** How much wider than high a ring becomes at most: more on a stage so low that its nodes would touch. */
const WIDEST = 1.5;
const LOW_STAGE = { height: 200, widest: 2.5 };
/** A ring may be narrower than high by this much to have its words beside it. */
const NARROWEST = 0.9;
/** Room over a node for the votes of a candidate, and under the lowest nodes for their halo. */
const VOTES_HEIGHT = 22;
const BELOW = 10;
/** Pixels by which words keep out of the way of messages. */
const WORDS_ASIDE = 16;

function detailFor(count: number, width: number, height: number): Detail {
  const room = Math.min(width, height);
  if (count <= RING && room >= 330) return 'full';
  if (count <= 15 && room >= 250) return 'medium';
  return 'small';
}

const RADIUS: Record<Detail, number> = { full: 32, medium: 22, small: 14, dot: 6 };

/** How a node is drawn, and the radius of its shape. */
export function detailOf(layout: StageLayout, node: NodeId): Detail {
  return layout.large.get(node) ?? layout.detail;
}

export function radiusOf(layout: StageLayout, node: NodeId): number {
  return RADIUS[detailOf(layout, node)];
}

/** Distance from a node's middle at which its messages start and end. */
function reachOf(layout: StageLayout, node: NodeId): number {
  return layout.large.has(node) ? radiusOf(layout, node) + TIMER_GAP + 8 : layout.reach;
}

/** A ring of `count` nodes, node 1 at the top, clockwise, on whole pixels. A ring of one stands in the middle. */
export function ringLayout(count: number, width: number, height: number, seen: number = count): StageLayout {
  const detail = detailFor(seen, width, height);
  const radius = RADIUS[detail];
  const timer = radius + TIMER_GAP;
  const ring = Array.from(
    { length: count },
    (_, i) => (count === 1 ? [0, 0] : ringPoint((i / count) * 2 * Math.PI, 1)) as [number, number],
  );
  const lowest = Math.max(...ring.map(([, y]) => y));
  const widest = Math.max(0.01, ...ring.map(([x]) => x));
  const top = timer + VOTES_HEIGHT;
  const most = height < LOW_STAGE.height ? LOW_STAGE.widest : WIDEST;
  const radii = (side: number, bottom: number) => {
    const ry = Math.max(40, (height - top - bottom) / Math.max(1, 1 + lowest));
    return { rx: Math.max(40, Math.min((width / 2 - side) / widest, ry * most)), ry };
  };
  const beside = radii(timer + WORDS_GAP + LABEL_WIDTH[detail], timer + BELOW);
  const words = detail !== 'small' && seen <= RING && beside.rx >= beside.ry * NARROWEST ? 'beside' : 'under';
  const { rx, ry } = words === 'beside' ? beside : radii(Math.max(timer + 14, LABEL_WIDTH[detail] / 2), timer + LABEL_HEIGHT[detail]);
  const centre = { x: width / 2, y: count === 1 ? height / 2 : top + ry };
  const places = ring.map(([x, y]): Point => ({ x: Math.round(centre.x + x * rx), y: Math.round(centre.y + y * ry) }));
  const terse = detail !== 'full' || Math.min(width, height) < TERSE_BELOW;
  const level = detail === 'full' ? 'ring' : 'compact';
  const reach = timer + 8;
  return { width, height, centre, level, detail, words, terse, radius, reach, places, large: new Map(), sectors: [], walls: undefined };
}

/** Space between the edge of an inset and its nodes, for their timers and votes. */
const INSET_MARGIN = 9;

/** A ring that fills a small box. Its nodes become dots where they would touch. */
export function insetLayout(count: number, width: number, height: number): StageLayout {
  const ring = Array.from(
    { length: count },
    (_, i) => (count === 1 ? [0, 0] : ringPoint((i / count) * 2 * Math.PI, 1)) as [number, number],
  );
  const lowest = Math.max(...ring.map(([, y]) => y));
  const widest = Math.max(0.01, ...ring.map(([x]) => x));
  const fit = (detail: Detail): StageLayout => {
    const radius = RADIUS[detail];
    const margin = radius + INSET_MARGIN;
    const ry = Math.max(1, Math.min((height - 2 * margin) / Math.max(1, 1 + lowest), width / 2));
    const rx = Math.max(1, Math.min((width / 2 - margin) / widest, ry * 4));
    const centre = { x: width / 2, y: height / 2 + (count === 1 ? 0 : ((1 - lowest) * ry) / 2) };
    const places = ring.map(([x, y]): Point => ({ x: Math.round(centre.x + x * rx), y: Math.round(centre.y + y * ry) }));
    const shared = { width, height, centre, detail, radius, places, large: new Map(), sectors: [], walls: undefined };
    return { ...shared, level: 'compact', words: 'under', isInset: true, terse: true, reach: radius + 6 };
  };
  const small = fit('small');
  const touches = small.places.some((a, i) => small.places.some((b, j) => j > i && Math.hypot(a.x - b.x, a.y - b.y) < 2 * small.radius));
  return touches ? fit('dot') : small;
}

/** How far left of the middle of a node, and below it, the letter of its role stands, and the radius of its disc. */
export const letterAt = (radius: number) => radius * 0.82;
export const LETTER = 8.5;

/** What stands beside a node or under it, as a box about the node's middle, in pixels. */
export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The edge from which the words of a node grow, from its middle, and to which side they are written. */
export interface WordsPlace extends Point {
  readonly side: -1 | 0 | 1;
  /** 1: downwards, -1: upwards, 0: both ways. */
  readonly grows: -1 | 0 | 1;
}

export function wordsPlace(layout: StageLayout, node: NodeId): WordsPlace {
  const timer = radiusOf(layout, node) + TIMER_GAP;
  const { x, y } = placeOf(layout, node);
  const { centre, places } = layout;
  const isMiddle = Math.abs(x - centre.x) < timer;
  const isUpper = y < centre.y;
  if (layout.words === 'beside') {
    // Messages leave the node at the top and the bottom obliquely: its words keep out of their way.
    const aside = isMiddle && places.length > 1 ? WORDS_ASIDE : 0;
    return { x: (x < centre.x ? -1 : 1) * (timer + WORDS_GAP), y: isUpper ? -aside : aside, side: x < centre.x ? -1 : 1, grows: 0 };
  }
  // On a full ring only its inside is free, beyond the votes all round a candidate.
  if (places.length > RING && detailOf(layout, node) !== 'small') {
    const far = (timer + VOTES_HEIGHT) / Math.max(timer, Math.hypot(centre.x - x, centre.y - y));
    const at = { x: (centre.x - x) * far, y: (centre.y - y) * far };
    const side = Math.abs(at.x) > timer ? (at.x < 0 ? -1 : 1) : 0;
    if (side === 0) return { x: 0, y: (at.y < 0 ? -1 : 1) * (timer + VOTES_HEIGHT), side, grows: at.y < 0 ? -1 : 1 };
    return { ...at, side, grows: 0 };
  }
  // Right under a small node at the side of a low ring stands the next one.
  if (places.length > CLOSE && places.length <= RING && !isMiddle && detailOf(layout, node) === 'small')
    return { x: (x < centre.x ? -1 : 1) * (timer + 4), y: 0, side: x < centre.x ? -1 : 1, grows: 0 };
  // Most messages of a node at the upper sides leave downwards.
  const isOver = isUpper && !isMiddle && places.length <= RING && layout.sectors.length === 0;
  return { x: 0, y: isOver ? -timer : timer, side: 0, grows: isOver ? -1 : 1 };
}

/** The most that a node's words take. */
export function wordsBox(layout: StageLayout, node: NodeId): Box {
  const detail = detailOf(layout, node);
  const { x, y, side, grows } = wordsPlace(layout, node);
  const [width, height] = [LABEL_WIDTH[detail], LABEL_HEIGHT[detail]];
  const left = x + ((side - 1) * width) / 2;
  const top = y + ((grows - 1) * height) / 2;
  return { left, right: left + width, top, bottom: top + height };
}

/** Words at the left of the picture begin at their place, those at the right end there, so that all stand inside the arc. */
export function wordsAnchor(layout: StageLayout, at: Point): 'start' | 'middle' | 'end' {
  if (at.x < layout.centre.x - 90) return 'start';
  return at.x > layout.centre.x + 90 ? 'end' : 'middle';
}

/** The same picture, moved. */
export function movedLayout(layout: StageLayout, by: Point): StageLayout {
  if (by.x === 0 && by.y === 0) return layout;
  const move = (p: Point): Point => ({ x: p.x + by.x, y: p.y + by.y });
  return {
    ...layout,
    centre: move(layout.centre),
    places: layout.places.map(move),
    sectors: layout.sectors.map((sector) => ({
      ...sector,
      middle: move(sector.middle),
      words: move(sector.words),
      outline: sector.outline.map(move),
    })),
    walls: layout.walls?.map((wall) => wall.map(move)),
  };
}

/** The place of a node; a node that is not on the ring counts as standing in the middle. */
export function placeOf(layout: StageLayout, node: NodeId): Point {
  return layout.places[node - 1] ?? layout.centre;
}

/** A quadratic curve from one node's edge to another's. */
export interface LinkCurve {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
}

/** Sideways distance of the curve's ends, and how much further out its middle is, as a part of its length. */
export const LANE = 6;
const BULGE = 0.07;

/** The way of messages from `a` to `b`, from rim to rim. */
export function linkCurve(layout: StageLayout, a: NodeId, b: NodeId): LinkCurve {
  return wayBetween(placeOf(layout, a), placeOf(layout, b), reachOf(layout, a), reachOf(layout, b));
}

/** The way from one place to another, on its own right-hand side, leaving and arriving at these distances; `aside`: pixels further out. */
export function wayBetween(start: Point, end: Point, leaves: number, arrives: number, aside: number = 0): LinkCurve {
  const dx = end.x - start.x;
  const dy = end.y - start.y;
  const length = Math.max(1, Math.sqrt(dx * dx + dy * dy));
  const ux = dx / length;
  const uy = dy / length;
  const lane = (along: number, side: number): Point => ({
    x: start.x + ux * along - uy * side,
    y: start.y + uy * along + ux * side,
  });
  const middle = LANE + length * BULGE + 2 * aside;
  return {
    from: lane(Math.min(leaves, length * 0.48), LANE),
    control: lane(length / 2, middle),
    to: lane(length - Math.min(arrives, length * 0.48), LANE),
  };
}

/** The point at `part` (0..1) of a curve. */
export function curvePoint({ from, control, to }: LinkCurve, part: number): Point {
  const rest = 1 - part;
  const a = rest * rest;
  const b = 2 * rest * part;
  const c = part * part;
  return { x: a * from.x + b * control.x + c * to.x, y: a * from.y + b * control.y + c * to.y };
}

export function curvePath({ from, control, to }: LinkCurve): string {
  return `M${from.x.toFixed(1)} ${from.y.toFixed(1)}Q${control.x.toFixed(1)} ${control.y.toFixed(1)} ${to.x.toFixed(1)} ${to.y.toFixed(1)}`;
}

/** The straight line between two nodes' edges, for the link itself. */
export function linkLine(layout: StageLayout, a: NodeId, b: NodeId): { readonly from: Point; readonly to: Point } {
  const start = placeOf(layout, a);
  const end = placeOf(layout, b);
  const dx = end.x - start.x;
  const dy = end.y - start.y;
  const length = Math.max(1, Math.sqrt(dx * dx + dy * dy));
  const part = (node: NodeId) => Math.min(radiusOf(layout, node) + TIMER_GAP, length / 3) / length;
  const at = (t: number): Point => ({ x: start.x + dx * t, y: start.y + dy * t });
  return { from: at(part(a)), to: at(1 - part(b)) };
}

export function linkOf(frame: Frame, from: NodeId, to: NodeId): LinkView | undefined {
  return frame.links.find((link) => link.from === from && link.to === to);
}

/** One unordered pair of nodes and how it is cut. */
export interface LinkPair {
  readonly a: NodeId;
  readonly b: NodeId;
  /** `ab`: only the way from a to b is cut. */
  readonly cut: 'no' | 'both' | 'ab' | 'ba';
  readonly changed: boolean;
  readonly hold: boolean;
}

export function linkPairs(count: number, links: readonly LinkView[]): readonly LinkPair[] {
  const different = new Map(links.map((link) => [pairKey(link.from, link.to), link]));
  const pairs: LinkPair[] = [];
  for (let a = 1; a <= count; a++) {
    for (let b = a + 1; b <= count; b++) {
      const ab = different.get(pairKey(a, b));
      const ba = different.get(pairKey(b, a));
      const cut = ab?.cut === true ? (ba?.cut === true ? 'both' : 'ab') : ba?.cut === true ? 'ba' : 'no';
      pairs.push({ a, b, cut, changed: ab !== undefined || ba !== undefined, hold: ab?.hold === true || ba?.hold === true });
    }
  }
  return pairs;
}

/** The nodes inside a closed line, ascending. */
export function nodesInside(layout: StageLayout, outline: readonly Point[]): readonly NodeId[] {
  if (outline.length < 3) return [];
  const polygon = outline.map((p): [number, number] => [p.x, p.y]);
  return layout.places.flatMap((place, i) => (polygonContains(polygon, [place.x, place.y]) ? [i + 1] : []));
}
