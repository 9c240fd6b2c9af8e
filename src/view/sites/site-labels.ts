/** Decides which labels the sites get on a ring, and places them. */

import { mean, pairs } from 'd3';
import type { NodeId } from '#raft';
import { roundTripBetween, SITE_LIMITS, type SiteSetup, sitePairs, sitesAmong } from '#sim';
import { textWidth } from '../drawing/text-width.ts';
import { wordingsOfSite } from '../network/site-names.ts';
import type { SiteName, SitePlaces } from '../stage/annotations.ts';
import { along, near } from '../stage/candidates.ts';
import { bandOf, extentOf, type Point, placeOf, type StageLayout } from '../stage/layout.ts';
import { isOnLink } from '../stage/node-space.ts';
import { type Area, crosses, distanceTo, type Segment, type Size, type Space } from '../stage/space.ts';
import { exactMilliseconds } from '../text/duration.ts';

/** The nodes of one site that share a band, in the order of their seats. */
interface SitePart {
  readonly name: string;
  readonly nodes: readonly NodeId[];
}

interface DrawnTrip {
  readonly ends: readonly [SitePart, SitePart];
  readonly words: string;
}

export interface DrawnSites {
  readonly parts: readonly SitePart[];
  readonly trips: readonly DrawnTrip[];
}

/** With more sites, the labels of all pairs would hide the links. */
const MOST_WITH_TRIPS = 3;
const FONT = 12;
/** A name's plate also holds the arrow of its menu, unless it is short of room. */
const NAME = { height: 20, padding: 27 };
const TIGHT_NAME = { height: 16, padding: 6 };
const TRIP = { height: 16, padding: 4 };

/** A larger cluster has no sites in its picture. */
export function drawnSites(setup: SiteSetup, layout: StageLayout): DrawnSites | undefined {
  if (layout.places.length > SITE_LIMITS.nodes) return undefined;
  const sites = sitesAmong(setup, layout.places.length);
  const ofBands = layout.bands.map((band) =>
    sites
      .map(({ name, nodes }) => ({ name, nodes: band.nodes.filter((id) => nodes.includes(id)) }))
      .filter(({ nodes }) => nodes.length > 0),
  );
  const labelled = sites.length > MOST_WITH_TRIPS || layout.rows ? [] : ofBands.flatMap((parts) => sitePairs(parts));
  const trips = labelled.map((ends) => ({
    ends,
    words: `⇄ ${exactMilliseconds(roundTripBetween(setup, ends[0].nodes[0] ?? 0, ends[1].nodes[0] ?? 0))}`,
  }));
  return { parts: ofBands.flat(), trips };
}

/**
 * `roomy` leaves the usual places of the nodes' notes and clients free, and `tight` holds only the nodes and their badges. The labels are
 * taken in both.
 */
export function placeSites(layout: StageLayout, roomy: Space, tight: Space, { parts, trips }: DrawnSites): SitePlaces {
  const place = <Label extends Area>(preferred: Iterable<Label>, others: Iterable<Label>): Label | undefined => {
    const area = roomy.fork().place(preferred) ?? tight.fork().place(others);
    if (area !== undefined) for (const space of [roomy, tight]) space.take(area);
    return area;
  };
  const names = parts.map((part) => place(touchingCandidates(layout, part, parts), nameCandidates(layout, part, parts)));
  return { names, trips: trips.map((trip) => place(...tripCandidates(layout, trip))) };
}

function centreOf(layout: StageLayout, nodes: readonly NodeId[]): Point {
  return { x: mean(nodes, (id) => placeOf(layout, id).x) ?? 0, y: mean(nodes, (id) => placeOf(layout, id).y) ?? 0 };
}

/** Returns the line through a part's nodes. A single node has one of no length. */
function segmentsOf(layout: StageLayout, { nodes }: SitePart): readonly Segment[] {
  return pairs([...nodes, ...nodes.slice(-1)].map((id) => placeOf(layout, id))).map(([from, to]) => ({ from, to }));
}

/** The places off the links that touch the site's area. */
function* touchingCandidates(layout: StageLayout, part: SitePart, parts: readonly SitePart[]): Generator<SiteName> {
  const first = part.nodes[0] ?? 0;
  const own = segmentsOf(layout, part);
  for (const area of candidatesAround(layout, part, parts))
    if (isOffLinks(layout, part, area) && own.some((segment) => crosses(area, segment, extentOf(layout, first) + 12))) yield area;
}

/** For lack of room, a name first stands on a link, then loses its arrow, and is then cut short. */
function* nameCandidates(layout: StageLayout, part: SitePart, parts: readonly SitePart[]): Generator<SiteName> {
  yield* touchingCandidates(layout, part, parts);
  const all = [...candidatesAround(layout, part, parts)];
  yield* all.filter((area) => isOffLinks(layout, part, area));
  yield* all;
  for (const words of wordingsOfSite(part.name)) yield* candidatesAround(layout, part, parts, words);
}

function isOffLinks(layout: StageLayout, { nodes: [first = 0] }: SitePart, area: Area): boolean {
  return !isOnLink(layout, first, area);
}

/** A name stands outside the ring if it can, nearer to its own nodes than to any other, and never in another site's area. */
function* candidatesAround(layout: StageLayout, part: SitePart, parts: readonly SitePart[], tightWords?: string): Generator<SiteName> {
  const { name, nodes } = part;
  const band = bandOf(layout, nodes[0] ?? 0);
  const extent = extentOf(layout, nodes[0] ?? 0);
  const middle = centreOf(layout, nodes.slice(Math.floor((nodes.length - 1) / 2), Math.floor(nodes.length / 2) + 1));
  const [dx, dy] = [middle.x - band.centre.x, middle.y - band.centre.y];
  const length = Math.hypot(dx, dy);
  // Between two nodes, the name may lie on the area itself.
  const reach = extent * (nodes.length % 2 === 0 ? 0.6 : 1);
  const target =
    length < 4 ? { x: middle.x, y: middle.y - reach } : { x: middle.x + (dx / length) * reach, y: middle.y + (dy / length) * reach };
  const gapTo = (area: Area, ids: readonly NodeId[]): number => Math.min(...ids.map((id) => distanceTo(area, placeOf(layout, id))));
  const strangers = band.nodes.filter((id) => !nodes.includes(id));
  const foreign = parts.flatMap((other) => (other === part ? [] : segmentsOf(layout, other)));
  const [words, plate] = tightWords === undefined ? [name, NAME] : [tightWords, TIGHT_NAME];
  const size = { width: textWidth(words, FONT) + plate.padding, height: plate.height };
  for (const area of near(band.box, target, Math.max(110, 2.2 * extent), size))
    if (gapTo(area, nodes) + 8 < gapTo(area, strangers) && !foreign.some((segment) => crosses(area, segment, extent)))
      yield { ...area, words, hasArrow: plate === NAME };
}

/** Beside the link, a label leaves its lanes to the messages and the amber arrow. */
function tripCandidates(layout: StageLayout, { ends: [one, other], words }: DrawnTrip): readonly [readonly Area[], readonly Area[]] {
  const links = linksBetween(layout, one.nodes, other.nodes);
  const { from, to } = links[0] ?? { from: layout.centre, to: layout.centre };
  const size = { width: textWidth(words, FONT) + TRIP.padding, height: TRIP.height };
  const node = one.nodes[0] ?? 0;
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const isBeside = (area: Area): boolean =>
    !isOnLink(layout, node, area) && !crosses(area, { from, to }, 10) && Math.abs(distanceTo(area, from) - distanceTo(area, to)) < 24;
  const beside = [...near(bandOf(layout, node).box, middle, Math.max(90, 1.7 * extentOf(layout, node)), size)].filter(isBeside);
  const nearby = beside.filter((area) => distanceTo(area, middle) < 24);
  return [nearby, [...nearby, ...along(from, to, 0.5, size), ...beside, ...links.flatMap((link) => alongside(link, size))]];
}

/** Returns the areas on a link and to both of its sides. */
function alongside({ from, to }: Segment, size: Size): readonly Area[] {
  const onLink = [...along(from, to, 0.5, size)];
  return [0, -8, 8, -16, 16].flatMap((shift) =>
    onLink.flatMap((area) => [
      { ...area, y: area.y + shift },
      { ...area, x: area.x + 2 * shift },
    ]),
  );
}

/** The links between neighbours on the ring come first. Two sites are neighbours twice, and the longer edge has more room. */
function linksBetween(layout: StageLayout, ones: readonly NodeId[], others: readonly NodeId[]): readonly Segment[] {
  const seats = bandOf(layout, ones[0] ?? 0).nodes;
  const edges = ones.flatMap((one) =>
    others.map((other) => {
      const [from, to] = [placeOf(layout, one), placeOf(layout, other)];
      const steps = Math.abs(seats.indexOf(one) - seats.indexOf(other));
      return { from, to, steps: Math.min(steps, seats.length - steps), length: Math.hypot(from.x - to.x, from.y - to.y) };
    }),
  );
  return edges.sort((a, b) => a.steps - b.steps || b.length - a.length);
}
