/** Arranges a stage without a ring. Each node is the head of its log's row, with its messages on the left and its words on the right. */
import { sum } from 'd3';
import { INDEX_ROW, TALLY_LINE } from '../../log/geometry.ts';
import { type Box, plainLayout, type RowColumns, type StageLayout } from '../layout.ts';
import { type Detail, NODE_SIZE } from '../node-size.ts';
import type { Size } from '../space.ts';
import { hasHeadings, heightOf, nodeCount, rowAreas, type StageContent, TALLY_UNDER_RING, widthOf } from './areas.ts';
import { areaOf, bandParts, obstaclesOf, type StagePlan } from './plan.ts';
import { fitRows, HEADING, type RowPlan, type Strip, stackBands, WALL } from './stack.ts';

/** The lowest row with a head, and without one. */
const LEAST_ROW = { head: 2 * NODE_SIZE.tiny.extent + 1, plain: 16 };
const PADDING = 3;
/** The width of about three cells. */
const LEAST_LOGS = 120;
/** The widest row without a log. */
const WIDEST_HEADS = 420;
/** The widths left and right of a head: the usual minimum, and enough for a client's whole label and for any role. */
const LANE = { least: 104, roomy: 140 };
/** `withTerm`: the least width beside a head that is too small for its term, which then stands in the badge. */
const WORDS = { least: 68, withTerm: 71, staleLeader: 77, roomy: 100 };
/** The width of the words where they give way to the logs. Nothing else in a row names its site, so that name keeps its room. */
const CROWDED_WORDS = { usual: 26, withSite: 44 };
/** The lowest row whose head shows its term, and whose cells have two lines. */
const ROOMY_ROW = 47;
/** The width that a roomy stage adds to the minimum of the lane and the words. */
const ROOMY_EXTRA = 36;
/** The same on a tight stage, where the lane gets all but the ring around a violating node. */
const TIGHT_EXTRA = 22;
const VIOLATION_RING = 4;

const clamp = (value: number, least: number, most: number): number => Math.round(Math.max(least, Math.min(most, value)));

/** Returns the height at which the rows under another view need no scrolling. */
export function insetRowsHeight(sides: StageContent['sides'], hasLogs: boolean): number {
  const perBand = 2 * PADDING + WALL + (hasLogs ? TALLY_LINE : 0);
  return sides.flat().length * LEAST_ROW.head + sides.length * perBand - WALL + (hasLogs ? INDEX_ROW : PADDING);
}

/** Returns the size at which rows show everything, even if a partition divides them. */
export function roomyRowsSize(nodes: number, logsWidth: number): Size {
  const bands = INDEX_ROW + HEADING + WALL + 2 * (TALLY_LINE + PADDING);
  return { width: leastHeadsWidth('small') + ROOMY_EXTRA + Math.max(LEAST_LOGS, logsWidth), height: bands + nodes * ROOMY_ROW };
}

/** Returns the size at which rows still show their terms and commands, and a client's label without its figure. */
export function tightRowsSize(nodes: number, logsWidth: number, isDivided: boolean): Size {
  // Without a partition, the tally has two more lines for its words.
  const extra = isDivided ? WALL + TALLY_LINE + 2 * PADDING : 2 * TALLY_LINE;
  return {
    width: leastHeadsWidth('small') + TIGHT_EXTRA + logsWidth,
    height: INDEX_ROW + TALLY_LINE + PADDING + extra + nodes * ROOMY_ROW + 1,
  };
}

function leastHeadsWidth(detail: Detail): number {
  return LANE.least + 2 * (NODE_SIZE[detail].extent + PADDING) + WORDS.least;
}

/** Three or more sides get tight spacing if that avoids scrolling. */
export function rowsPlan(content: StageContent): StagePlan {
  const usual = stackRows(content, false);
  if (usual.height <= content.height || content.sides.length <= 2) return usual;
  const tight = stackRows(content, true);
  return tight.height <= content.height ? tight : usual;
}

/** `isTight`: heads touch, and a band with a heading has no line for tallies. A lone node needs that room for its requests. */
function stackRows(content: StageContent, isTight: boolean): StagePlan {
  const { sides, place, hasNodes, hasLogs } = content;
  const { rows: whole, panel, diagram } = rowAreas(content);
  const tally = tallyUnderRows(content, whole);
  const box = { ...whole, bottom: tally?.top ?? whole.bottom };
  const hasHeading = ({ nodes }: Pick<Strip, 'nodes'>): boolean => sides.length > 1 && nodes.length > 1 && hasHeadings(content);
  const footOf = (band: Pick<Strip, 'nodes'>): number => (isTight && hasHeading(band) ? 0 : (hasLogs ? TALLY_LINE : 0) + PADDING);
  const demands = sides.map((nodes, i) => {
    const heading = hasHeading({ nodes }) ? HEADING - (isTight ? 2 : 0) : PADDING;
    const logsHead = i === 0 && hasLogs ? INDEX_ROW : 0;
    // A heading stands above the heads, beside the indexes.
    const head = hasNodes ? Math.max(heading, logsHead) : heading + logsHead;
    return { nodes, head, fixed: head + footOf({ nodes }), weight: nodes.length };
  });
  const leastRows = nodeCount(content) * (hasNodes ? LEAST_ROW.head - Number(isTight) : LEAST_ROW.plain);
  const least = sum(demands, ({ fixed }) => fixed) + WALL * (sides.length - 1) + leastRows;
  const height = Math.max(heightOf(box), panel === undefined && diagram === undefined ? least : 0);
  const strips = stackBands(demands, height);
  // An unused line of tallies may lie outside its band.
  const rowStrips = strips.map((strip, i) => ({
    ...strip,
    top: strip.top + (demands[i]?.head ?? 0),
    bottom: strip.bottom - footOf(strip) + TALLY_LINE,
  }));
  const fitted = fitRows(rowStrips, hasLogs ? place : 'side', 0.6 * widthOf(box));
  const rows = { ...fitted, tallies: fitted.tallies.filter((band) => footOf(band) > 0) };
  const detail = headDetail(rows.sizes.row, widthOf(box));
  const columns = headColumns(content, box, detail, rows.sizes.row);
  const logs = hasLogs ? { ...box, left: hasNodes ? columns.wordsEnd : 0, bottom: height } : undefined;
  const parts = bandParts(strips, box.right, hasNodes && logs ? logs.left : box.right, hasHeading);
  const nodes = { ...box, bottom: height };
  const layout: StageLayout = {
    ...plainLayout(areaOf(nodes), headPlaces(content, rows, columns), detail, nodes.right, nodes.bottom),
    ...obstaclesOf(parts),
    bands: strips.map(({ nodes: ids, top, bottom }) => {
      const band = { left: 0, right: logs?.left ?? box.right, top, bottom };
      return { nodes: ids, box: band, centre: areaOf(band) };
    }),
    rows: columns,
  };
  const heads = hasNodes ? { nodes, layout } : { nodes: undefined, layout: undefined };
  const grounds = parts.grounds.map((ground, i) => (tally && i === strips.length - 1 ? { ...ground, bottom: tally.bottom } : ground));
  return { ...parts, ...heads, grounds, height: Math.max(height, content.height), logs, rows, panel, diagram, tally };
}

/** Rows that replace a legible ring without logs keep its line for the step's tally, because a row has room for few labels. */
function tallyUnderRows({ prefersRows, hasLogs, mostNodes }: StageContent, box: Box): Box | undefined {
  const top = box.bottom - TALLY_UNDER_RING.height;
  const hasRoom = top - box.top >= mostNodes * ROOMY_ROW + WALL + 4 * PADDING;
  return prefersRows && !hasLogs && hasRoom ? { ...box, top } : undefined;
}

function headDetail(row: number, width: number): Detail {
  const details = ['medium', 'small', 'head'] as const;
  return details.slice(width < 520 ? 1 : 0).find((detail) => 2 * NODE_SIZE[detail].extent + (detail === 'small' ? 0 : 2) <= row) ?? 'tiny';
}

/** The columns follow the whole stage, so that opening a panel does not move the heads. */
function headColumns(content: StageContent, box: Box, detail: Detail, height: number): RowColumns {
  const { width, hasLogs, hasPanel, hasSites, knownLogs } = content;
  const { extent } = NODE_SIZE[detail];
  const shared = hasLogs ? width : Math.min(1.5 * width, 1.5 * WIDEST_HEADS);
  // Rows stand in the middle if they have no logs, or logs that will never fill the stage, even with cells of twice the least width.
  const widest = hasLogs ? WIDEST_HEADS + 2 * (knownLogs?.logsWidth ?? width) : WIDEST_HEADS;
  const left = hasPanel ? PADDING : Math.max(PADDING, (widthOf(box) - widest) / 2);
  const usualLane = clamp((hasLogs || width < 340 ? 0.23 : 0.3) * shared, shared < 340 ? 92 : LANE.least, 170);
  const known = hasLogs && knownLogs ? widthsBeside(knownLogs.logsWidth, width, detail, usualLane) : undefined;
  const lane = known?.lane ?? usualLane;
  const wordsStart = left + lane + 2 * extent + PADDING + (knownLogs ? VIOLATION_RING : 0);
  const roomyWords = known?.words ?? clamp(0.17 * shared, detail === 'head' || detail === 'tiny' ? WORDS.withTerm : WORDS.least, 150);
  const leastLogs = hasPanel ? LEAST_LOGS : knownLogs?.entriesWidth;
  // The shapes show the roles too, so the words give way to the logs.
  const isCrowded = (shared < 340 && known === undefined) || (leastLogs !== undefined && box.right - wordsStart - roomyWords < leastLogs);
  const words = isCrowded ? CROWDED_WORDS[hasSites ? 'withSite' : 'usual'] : roomyWords;
  return {
    left,
    headsStart: left + lane,
    head: left + lane + extent,
    wordsStart,
    wordsEnd: hasLogs ? wordsStart + words : box.right,
    height,
  };
}

/** The lane and the words share the width that the logs will never need. The lane comes first, because it holds the client. */
function widthsBeside(logsWidth: number, width: number, detail: Detail, usualLane: number): Record<'lane' | 'words', number> {
  const spare = width - leastHeadsWidth(detail) - VIOLATION_RING - logsWidth;
  const first = clamp(spare, 0, TIGHT_EXTRA - VIOLATION_RING);
  const share = Math.max(0, Math.floor((spare - first) / 3));
  // The words borrow from the other shares, the lane's first, until the longest badge fits.
  const borrowed = clamp(WORDS.staleLeader - WORDS.least - share, 0, spare - first - share);
  return {
    lane: Math.min(LANE.least + first + Math.max(0, share - borrowed), Math.max(usualLane, LANE.roomy)),
    words: Math.min(WORDS.least + share + borrowed, WORDS.roomy),
  };
}

/** A head is level with the cells of its row. */
function headPlaces({ hasLogs }: StageContent, { tops, sizes }: RowPlan, { head }: RowColumns): StageLayout['places'] {
  const middle = hasLogs ? sizes.lane + 1 + sizes.cell / 2 : sizes.row / 2;
  return tops.map((top) => ({ x: head, y: Math.round(top + middle) }));
}
