/** Places each request of the client beside the node that it has asked. */
import type { NodeId } from '#raft';
import { beside, directions, near } from './candidates.ts';
import { bandOf, extentOf, type Point, placeOf, type StageLayout } from './layout.ts';
import { isOnLink, outward } from './node-labels.ts';
import { slotsBeside, slotsInBand } from './row-labels.ts';
import { type Area, nearestPoint, type Segment, type Size, type Space } from './space.ts';
import { wallPart } from './walls.ts';

export interface RequestLabel {
  readonly node: NodeId;
  /** The sizes of its wordings, largest first. */
  readonly sizes: readonly Size[];
}

export interface RequestPlace extends Area {
  /** The index of the wording that fits. */
  readonly wording: number;
  /** From the label to the node. */
  readonly arrow: Segment;
}

/** Pixels: the lengths that are tried for an arrow, and the shortest that can be read. */
const ARROWS = [22, 14, 40];
const SHORTEST_ARROW = 9;
/** Pixels from a node's centre to a label that has no place beside it. */
const NEAR = 100;

/** Takes the places in `space`. A request has none only if its band is full. */
export function placeRequests(layout: StageLayout, space: Space, requests: readonly RequestLabel[]): readonly (RequestPlace | undefined)[] {
  const placeAll = (isSmall: boolean): readonly (RequestPlace | undefined)[] => {
    const trial = space.fork();
    return requests.map((request) => take(trial, firstFree(layout, trial, request, isSmall ? request.sizes.length - 1 : 0)));
  };
  const large = placeAll(false);
  // One request's long wording must not take the room of the next.
  return (large.includes(undefined) ? placeAll(true) : large).map((place) => take(space, place));
}

function take(space: Space, place: RequestPlace | undefined): RequestPlace | undefined {
  if (place === undefined) return undefined;
  space.take(place);
  space.takeLine(place.arrow);
  return place;
}

function firstFree(layout: StageLayout, space: Space, request: RequestLabel, firstWording: number): RequestPlace | undefined {
  for (const area of candidates(layout, request, firstWording)) {
    const arrow = space.isFree(area) ? arrowTo(layout, request.node, area) : undefined;
    if (arrow !== undefined && space.isClear(arrow)) return { ...area, arrow };
  }
  return undefined;
}

function arrowTo(layout: StageLayout, node: NodeId, area: Area): Segment | undefined {
  const centre = placeOf(layout, node);
  const from = nearestPoint(area, centre);
  const distance = Math.hypot(centre.x - from.x, centre.y - from.y);
  const length = distance - extentOf(layout, node);
  const to = { x: from.x + ((centre.x - from.x) * length) / distance, y: from.y + ((centre.y - from.y) * length) / distance };
  return length < SHORTEST_ARROW || wallPart(layout.walls, from, to) !== undefined ? undefined : { from, to };
}

/** Every wording clear of the links, then the shortest ones wherever they are nearest. */
function* candidates(
  layout: StageLayout,
  { node, sizes }: RequestLabel,
  firstWording: number,
): Generator<Area & { readonly wording: number }> {
  const { box, nodes } = bandOf(layout, node);
  const centre = placeOf(layout, node);
  const wordings = [...sizes.entries()].slice(firstWording);
  const distance = (from: Point, to: Point): number => Math.hypot(from.x - to.x, from.y - to.y);
  const isNearest = (area: Area): boolean => nodes.every((other) => distance(area, placeOf(layout, other)) >= distance(area, centre));
  const around = function* (size: Size): Generator<Area> {
    // Words usually stand on the right.
    const preferred = { x: Math.sign(outward(layout, node).x - 2), y: 0 };
    for (const length of ARROWS) {
      for (const direction of directions(preferred, false)) {
        const area = beside(box, centre, extentOf(layout, node) + length, direction, size);
        if (isNearest(area) && !isOnLink(layout, node, area)) yield area;
      }
    }
  };
  for (const [wording, size] of wordings.length > 1 ? wordings.slice(0, -1) : wordings) {
    for (const area of layout.rows === undefined ? around(size) : slotsBeside(layout, node, size)) yield { ...area, wording };
  }
  for (const [wording, size] of wordings.slice(-2)) {
    const reach = wording < sizes.length - 1 ? NEAR : 2 * NEAR;
    for (const area of layout.rows === undefined ? near(box, centre, reach, size) : slotsInBand(layout, node, size))
      yield { ...area, wording };
  }
}
