/** Stacks the bands of a partition from top to bottom, and fits the rows of the logs into them. */
import { min, sum } from 'd3';
import type { NodeId } from '#raft';
import { hasRoomForKey, INDEX_ROW, KEY, type LogPlace, type RowSizes, rowSizes } from '../../log/geometry.ts';

/** Pixels: the gap that holds a wall, and the line of a band's heading. */
export const WALL = 22;
export const HEADING = 20;

/** A stretch of the stage's height that belongs to some nodes. */
export interface Strip {
  readonly nodes: readonly NodeId[];
  readonly top: number;
  readonly bottom: number;
}

/** The rows of the logs, in pixels from the top of the stage. */
export interface RowPlan {
  readonly sizes: RowSizes;
  readonly indexTop: number;
  /** By node. A row begins with its lane. */
  readonly tops: readonly number[];
  /** Each band has a line for the tallies of its leaders. */
  readonly tallies: readonly { readonly nodes: readonly NodeId[]; readonly top: number }[];
}

interface Demand {
  readonly nodes: readonly NodeId[];
  /** The pixels that the band needs in any case, and its part of the rest. */
  readonly fixed: number;
  readonly weight: number;
}

/** Divides a height among the bands, with a wall between each two. */
export function stackBands(demands: readonly Demand[], height: number): readonly Strip[] {
  const unit = (height - WALL * (demands.length - 1) - sum(demands, ({ fixed }) => fixed)) / sum(demands, ({ weight }) => weight);
  let next = 0;
  return demands.map(({ nodes, fixed, weight }) => {
    const top = next;
    next = top + fixed + weight * unit + WALL;
    return { nodes, top: Math.round(top), bottom: Math.round(next - WALL) };
  });
}

/** Centres each strip's rows and its tallies in it. All rows have one height. The indexes stand above the first strip. */
export function fitRows(strips: readonly Strip[], place: LogPlace, width: number): RowPlan {
  const rowWith = (tallyHeight: number): number =>
    min(strips, ({ nodes, top, bottom }) => (bottom - top - tallyHeight) / nodes.length) ?? 0;
  const sizes = rowSizes(place, width, rowWith, strips.length > 1 ? 1 : undefined);
  const tops: number[] = [];
  const tallies = strips.map(({ nodes, top, bottom }) => {
    const first = top + Math.max(0, Math.floor((bottom - top - nodes.length * sizes.row - sizes.tallyHeight) / 2));
    for (const [position, node] of nodes.entries()) tops[node - 1] = first + position * sizes.row;
    return { nodes, top: first + nodes.length * sizes.row };
  });
  return { sizes, indexTop: (min(tops) ?? 0) - INDEX_ROW, tops, tallies };
}

/** Like `fitRows`, but leaves a line for the key at the bottom of the last strip if the rows stay roomy. */
export function fitRowsAboveKey(strips: readonly Strip[], place: LogPlace, width: number): RowPlan {
  const shortened = strips.map((strip) => (strip === strips.at(-1) ? { ...strip, bottom: strip.bottom - KEY.height } : strip));
  const plan = fitRows(shortened, place, width);
  if (!hasRoomForKey(place, width, plan.sizes, KEY.fromBandWidth)) return fitRows(strips, place, width);
  return { ...plan, sizes: { ...plan.sizes, keyHeight: KEY.height } };
}
