/** The space that nodes take, and the search for a place for their words in a cluster of ten or more. */
import { polygonContains } from 'd3';
import type { NodeId } from '#raft';
import { textWidth } from '../drawing/text-width.ts';
import { beside, directions } from './candidates.ts';
import type { Point, StageLayout } from './layout.ts';
import { bandOf, extentOf, placeOf, WORDS } from './layout.ts';
import { badgeArea } from './places/badge.ts';
import type { Area, Size } from './space.ts';
import { crosses, Space } from './space.ts';
import { STRIP } from './strip.ts';
import type { TallyRow } from './tally.ts';
import { wallPart } from './walls.ts';

/** The space taken by the nodes, their badges, the headings and, in rows, the nodes' words and logs. `padding` is added around each node. */
export function nodeSpace(layout: StageLayout, padding: number = 0): Space {
  const space = new Space(layout.bounds);
  for (const [i, place] of layout.places.entries()) space.takeDisc(place, extentOf(layout, i + 1) + padding);
  for (const badge of layout.places.flatMap((_, i) => badgeArea(layout, i + 1) ?? [])) space.take(badge);
  for (const area of layout.reserved) space.take(area);
  // Labels keep off the walls. Between bands, a horizontal wall stays free for the messages that end there.
  if (layout.bands.length === 0) for (const wall of layout.walls) space.takeLine(wall);
  for (const { box } of layout.bands) {
    const isAtWall = layout.walls.some(({ from, to }) => from.x === box.left && to.x === box.left);
    if (isAtWall) space.takeLine({ from: { x: box.left, y: box.top }, to: { x: box.left, y: box.bottom } });
  }
  if (layout.rows === undefined) return space;
  const { wordsStart, wordsEnd, height } = layout.rows;
  for (const { y } of layout.places) space.take({ x: (wordsStart + wordsEnd) / 2, y, width: wordsEnd - wordsStart, height: height - 12 });
  for (const { box } of layout.bands) {
    const width = layout.width - box.right;
    space.take({ x: box.right + width / 2, y: (box.top + box.bottom) / 2, width, height: box.bottom - box.top - 6 });
  }
  return space;
}

/** Everything that could be written beside a node. */
export interface NodeLines {
  readonly title: string | undefined;
  /** Most important first. */
  readonly facts: readonly string[];
  /** The first fact matters more than the title. */
  readonly isNews: boolean;
  /** The first fact together with the role, for a place without room for the title. */
  readonly summary?: string | undefined;
  /** Shorter wordings of the title and the facts, for a row that would cut them. */
  readonly shorter?: ReadonlyMap<string, string>;
  /** The words tell more than that the node is a follower, so they may also take room inside the ring. */
  readonly isImportant: boolean;
  /** The wordings of its progress towards a majority, longest first. */
  readonly tallies?: readonly (readonly TallyRow[])[] | undefined;
  /** The number of cells in the strip of entries. */
  readonly cells: number;
}

interface Wording {
  readonly tally?: readonly TallyRow[] | undefined;
  readonly title: string | undefined;
  readonly fact: string | undefined;
  readonly cells: number;
}

/** The words that fit beside a node, and their place relative to the node's centre. */
export interface NodeWordsPlace extends Area, Wording {
  readonly isNews: boolean;
  /** The node's term, if its shape is too small to show it. */
  readonly term?: string | undefined;
  /** The side of the node that the words are on; 0 above or below it. */
  readonly side: number;
}

function sizeOf({ title, fact, cells, tally = [] }: Wording): Size {
  const lines = Number(title !== undefined) + Number(fact !== undefined) + tally.length;
  return {
    width: Math.max(textWidth(title ?? '', 14), textWidth(fact ?? '', 12), ...tally.map(({ width }) => width), cells * STRIP.pitch),
    height: lines * WORDS.line + (cells > 0 ? STRIP.pitch + 2 : 0),
  };
}

/** The direction in which a node's words keep clear of its links. */
export function outward(layout: StageLayout, node: NodeId): Point {
  const { x, y } = placeOf(layout, node);
  const { sectors, bands } = layout;
  const { centre } = bandOf(layout, node);
  if (Math.hypot(x - centre.x, y - centre.y) < 1) return bands.length > 1 ? { x: 1, y: 0 } : { x: 0, y: 1 };
  // An arc fills the stage, so its free side is the inside.
  if (sectors.length > 0) return { x: centre.x - x, y: centre.y - y };
  if (bands.length > 1) return { x: x < centre.x - 1 ? -1 : 1, y: 0 };
  return { x: x - centre.x + 1, y: y - centre.y };
}

/** Candidates around a node, in the outward directions only or in all. */
export function* aroundNode(layout: StageLayout, node: NodeId, size: Size, outwardOnly: boolean, gap: number = 1): Generator<Area> {
  for (const direction of directions(outward(layout, node), outwardOnly))
    yield beside(bandOf(layout, node).box, placeOf(layout, node), extentOf(layout, node) + gap, direction, size);
}

/** Distances beyond the usual gap that are tried, to get past outlines. */
const FURTHER = [0, 6, 14];
/** A tally goes further still, to get past a link. */
const PAST_LINKS = [...FURTHER, 26, 40];

type Candidate = Omit<NodeWordsPlace, 'isNews'>;

interface Pass {
  readonly wordings: readonly Wording[];
  readonly avoidsLinks: boolean;
}

/** Pixels that messages need on each side of a link. */
const LINK_CLEARANCE = 8;

/** Whether an area is in the way of the messages in a node's band. All links lie within the polygon of its nodes. */
export function isOnLink(layout: StageLayout, node: NodeId, area: Area): boolean {
  const corners = layout.rows === undefined ? bandOf(layout, node).nodes.map((id) => placeOf(layout, id)) : [];
  if (corners.length < 2) return false;
  const polygon = corners.map(({ x, y }): [number, number] => [x, y]);
  return (
    polygonContains(polygon, [area.x, area.y]) ||
    corners.some((to, i) => crosses(area, { from: corners.at(i - 1) ?? to, to }, LINK_CLEARANCE))
  );
}

function* wordCandidates(layout: StageLayout, node: NodeId, lines: NodeLines): Generator<Candidate> {
  const { title, facts, cells, isNews, isImportant, tallies = [] } = lines;
  const [fact] = facts;
  const whole: readonly Wording[] = [
    ...(facts.length > 1 ? [{ title, fact: facts.join(' · '), cells }] : []),
    { title, fact, cells },
    ...(cells > 0 && (title ?? fact) !== undefined ? [{ title, fact, cells: 0 }] : []),
  ];
  const [factAlone, titleAlone] = [
    { title: undefined, fact: lines.summary ?? fact, cells: 0 },
    { title, fact: undefined, cells: 0 },
  ];
  const oneLine = isNews || title === undefined ? [factAlone] : [titleAlone];
  // A tally keeps one line of words for as long as it can: the title, or a fact that is news.
  const counted = (wording: Wording, from: number, to?: number): Wording[][] =>
    tallies.slice(from, to).map((tally) => [{ ...wording, tally }]);
  const [main, bare] = [isNews ? factAlone : titleAlone, { ...titleAlone, title: undefined }];
  const both = { title, fact: facts.join(' · ') || undefined, cells: 0 };
  // The last wording has only the dots.
  const worded = Math.max(1, tallies.length - 1);
  const withTally = [
    ...counted(both, 0, 2),
    ...(isNews && title !== undefined ? counted({ ...factAlone, fact: `${title} · ${fact}` }, 0, 2) : []),
    ...(isNews && lines.summary === undefined ? counted({ ...both, title: undefined }, 0, worded) : []),
    ...counted(main, 0, worded),
    ...(isNews ? [] : counted(bare, 0, worded)),
  ];
  const passes: readonly Pass[] = [
    ...[...withTally, ...counted(isNews ? main : bare, 0)].map((wordings) => ({ wordings, avoidsLinks: true })),
    ...[...counted(main, 0, worded), ...counted(isNews ? main : bare, 0)].map((wordings) => ({ wordings, avoidsLinks: false })),
    ...[whole, oneLine].map((wordings) => ({ wordings, avoidsLinks: true })),
    ...(isImportant ? [oneLine, [titleAlone]].map((wordings) => ({ wordings, avoidsLinks: false })) : []),
  ];
  const { box } = bandOf(layout, node);
  const around = directions(outward(layout, node), false);
  const centre = placeOf(layout, node);
  for (const { wordings, avoidsLinks } of passes) {
    const sized = wordings.map((wording) => ({ wording, size: sizeOf(wording) })).filter(({ size }) => size.height > 0);
    for (const direction of around) {
      for (const { wording, size } of sized) {
        for (const further of avoidsLinks && wording.tally ? PAST_LINKS : FURTHER) {
          const area = beside(box, centre, extentOf(layout, node) + WORDS.gap + further, direction, size);
          if ((avoidsLinks && isOnLink(layout, node, area)) || wallPart(layout.walls, centre, area) !== undefined) continue;
          yield { ...area, tally: undefined, ...wording, side: Math.sign(direction.x) };
        }
      }
    }
  }
}

/** Places the words of all nodes, the important ones first. `lines[i]` belongs to node i + 1. */
export function placeNodeWords(
  layout: StageLayout,
  space: Space,
  lines: readonly (NodeLines | undefined)[],
): readonly (NodeWordsPlace | undefined)[] {
  const places: (NodeWordsPlace | undefined)[] = lines.map(() => undefined);
  const rank = ({ isNews, isImportant, tallies }: NodeLines) => Number(tallies !== undefined) + Number(isNews) + Number(isImportant);
  const nodes = lines.flatMap((own, i) => (own === undefined ? [] : [{ own, i }])).sort((a, b) => rank(b.own) - rank(a.own));
  for (const { own, i } of nodes) {
    const place = space.place(wordCandidates(layout, i + 1, own));
    const { x, y } = placeOf(layout, i + 1);
    if (place !== undefined) places[i] = { ...place, x: place.x - x, y: place.y - y, isNews: own.isNews };
  }
  return places;
}
