/** The space that nodes take, and the places of the words beside them. */
import { polygonContains } from 'd3';
import type { NodeId } from '#raft';
import { beside, directions } from './candidates.ts';
import type { Point, StageLayout } from './layout.ts';
import { extentOf, placeOf, WORDS } from './layout.ts';
import type { Area, Size } from './space.ts';
import { distanceTo, Space } from './space.ts';
import { STRIP } from './strip.ts';
import type { TallyRow } from './tally.ts';
import { textWidth } from './text-width.ts';
import { isOnWall, type Wall } from './walls.ts';

/** The space taken by the nodes. `padding` is added around each. */
export function nodeSpace(layout: StageLayout, padding: number = 0): Space {
  const space = new Space(layout.bounds);
  for (const [i, place] of layout.places.entries()) space.takeDisc(place, extentOf(layout, i + 1) + padding);
  return space;
}

/** Everything that could be written beside a node. */
export interface NodeLines {
  readonly title: string | undefined;
  /** Most important first. */
  readonly facts: readonly string[];
  /** The first fact matters more than the title. */
  readonly isNews: boolean;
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
  const { centre, sectors, places } = layout;
  if (Math.hypot(x - centre.x, y - centre.y) < 1) return { x: 0, y: 1 };
  // An arc fills the stage, so its free side is the inside.
  if (sectors.length > 0) return { x: centre.x - x, y: centre.y - y };
  if (layout.words === 'beside' && places.length <= 7) return { x: x < centre.x - 1 ? -1 : 1, y: 0 };
  return { x: x - centre.x + 1, y: y - centre.y };
}

/** Candidates around a node, in the outward directions only or in all. */
export function* aroundNode(layout: StageLayout, node: NodeId, size: Size, outwardOnly: boolean, gap: number = 1): Generator<Area> {
  for (const direction of directions(outward(layout, node), outwardOnly))
    yield beside(layout.bounds, placeOf(layout, node), extentOf(layout, node) + gap, direction, size);
}

/** Distances beyond the usual gap that are tried, to get past outlines. */
const FURTHER = [0, 6, 14];
/** On a wide stage, a tally goes further still, to get past a link. */
const PAST_LINKS = [...FURTHER, 26, 40];

type Candidate = Omit<NodeWordsPlace, 'isNews'>;

interface Pass {
  readonly wordings: readonly Wording[];
  readonly outwardOnly: boolean;
  readonly avoidsLinks?: boolean;
}

/** Pixels that messages need on each side of a link. */
const LINK_CLEARANCE = 10;

/** Whether an area is in the way of the messages across the ring, or between a node and its neighbours. */
export function isOnLink(layout: StageLayout, node: NodeId, area: Area): boolean {
  const count = layout.places.length;
  if (layout.sectors.length > 0) return false;
  const corners = layout.places.map(({ x, y }): [number, number] => [x, y]);
  if (count > 3 && polygonContains(corners, [area.x, area.y])) return true;
  const from = placeOf(layout, node);
  return [(node % count) + 1, ((node + count - 2) % count) + 1].some((neighbour) => {
    const to = placeOf(layout, neighbour);
    const at = (part: number): Point => ({ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part });
    return [0.3, 0.4, 0.5, 0.6, 0.7].some((part) => distanceTo(area, at(part)) < LINK_CLEARANCE);
  });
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
    { title: undefined, fact, cells: 0 },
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
    ...(isNews ? counted({ ...both, title: undefined }, 0, worded) : []),
    ...counted(main, 0, worded),
    ...(isNews ? [] : counted(bare, 0, worded)),
  ];
  const passes: readonly Pass[] = [
    ...withTally.map((wordings) => ({ wordings, outwardOnly: true, avoidsLinks: true })),
    ...[counted(main, 0, worded), counted(isNews ? main : bare, 0)].flatMap((each) =>
      [true, false].flatMap((outwardOnly) => each.map((wordings) => ({ wordings, outwardOnly }))),
    ),
    { wordings: whole, outwardOnly: true },
    { wordings: oneLine, outwardOnly: true },
    ...(isImportant ? [whole, oneLine, [titleAlone]].map((wordings) => ({ wordings, outwardOnly: false })) : []),
  ];
  const centre = placeOf(layout, node);
  for (const { wordings, outwardOnly, avoidsLinks } of passes) {
    const sized = wordings.map((wording) => ({ wording, size: sizeOf(wording) })).filter(({ size }) => size.height > 0);
    for (const direction of directions(outward(layout, node), outwardOnly)) {
      for (const { wording, size } of sized) {
        for (const further of avoidsLinks && layout.words === 'beside' ? PAST_LINKS : FURTHER) {
          const area = beside(layout.bounds, centre, extentOf(layout, node) + WORDS.gap + further, direction, size);
          if (avoidsLinks && isOnLink(layout, node, area)) continue;
          yield { ...area, tally: undefined, ...wording, side: Math.sign(direction.x) };
        }
      }
    }
  }
}

/** Beside a partition, a tally gives up words before it covers the wall or a link. */
function* clearTallies(candidates: Iterable<Candidate>, isClear: (area: Area) => boolean): Generator<Candidate> {
  for (const candidate of candidates) {
    if (candidate.tally === undefined) return;
    if (isClear(candidate)) yield candidate;
  }
}

/** Places the words of all nodes, the important ones first. `lines[i]` belongs to node i + 1. */
export function placeNodeWords(
  layout: StageLayout,
  space: Space,
  lines: readonly (NodeLines | undefined)[],
  walls: readonly Wall[] = [],
): readonly (NodeWordsPlace | undefined)[] {
  const places: (NodeWordsPlace | undefined)[] = lines.map(() => undefined);
  const rank = ({ isNews, isImportant, tallies }: NodeLines) => Number(tallies !== undefined) + Number(isNews) + Number(isImportant);
  const nodes = lines.flatMap((own, i) => (own === undefined ? [] : [{ own, i }])).sort((a, b) => rank(b.own) - rank(a.own));
  for (const { own, i } of nodes) {
    const candidates = (): Generator<Candidate> => wordCandidates(layout, i + 1, own);
    const isClear = (area: Area): boolean => !isOnWall(walls, area) && !isOnLink(layout, i + 1, area);
    const clear = walls.length > 0 && own.tallies !== undefined ? space.place(clearTallies(candidates(), isClear)) : undefined;
    const place = clear ?? space.place(candidates());
    const { x, y } = placeOf(layout, i + 1);
    if (place !== undefined) places[i] = { ...place, x: place.x - x, y: place.y - y, isNews: own.isNews };
  }
  return places;
}
