/** The arrangement of the stage, in pixels from its upper left corner. */
import { pairs } from 'd3';
import type { Box, StageLayout } from '../layout.ts';
import type { Area } from '../space.ts';
import type { Areas } from './areas.ts';
import { HEADING, type RowPlan, type Strip } from './stack.ts';

export interface StagePlan extends Pick<Areas, 'logs' | 'panel' | 'diagram' | 'tally'> {
  /** More than the stage's height if the rows do not fit, and the stage scrolls. */
  readonly height: number;
  /** The tinted panels behind the picture. In a partition, each side has one. */
  readonly grounds: readonly Box[];
  /** By side; undefined for a band without a heading. */
  readonly headings: readonly (Box | undefined)[];
  /** The gaps between the bands. */
  readonly walls: readonly Box[];
  /** The area of the nodes and their messages. */
  readonly nodes: Box | undefined;
  /** Undefined if one ring fills `nodes`. */
  readonly layout: StageLayout | undefined;
  /** Undefined if the logs stand apart from the nodes, and arrange their own rows. */
  readonly rows: RowPlan | undefined;
  /** Absent if there is no ring beside logs. */
  readonly divider?: Pick<Areas, 'ring' | 'isUpright' | 'share'> | undefined;
}

/** Pixels: the room for the button at the right end of a wall, and the widest heading. */
export const HEAL_WIDTH = 124;
const HEADING_WIDTH = 290;

export function areaOf({ left, right, top, bottom }: Box): Area {
  return { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top };
}

export type BandParts = Pick<StagePlan, 'grounds' | 'headings' | 'walls'>;

/** Returns the grounds, headings and walls of bands that end at `right`. Headings end at `headingEnd`, or sooner. */
export function bandParts(strips: readonly Strip[], right: number, headingEnd: number, hasHeading: (strip: Strip) => boolean): BandParts {
  const grounds = strips.map(({ top, bottom }) => ({ left: 0, right, top, bottom }));
  const heading = ({ top }: Strip): Box => ({ left: 0, right: Math.min(headingEnd, HEADING_WIDTH), top, bottom: top + HEADING });
  return {
    grounds,
    headings: strips.map((strip) => (hasHeading(strip) ? heading(strip) : undefined)),
    walls: pairs(grounds, (above, below) => ({ left: 0, right, top: above.bottom, bottom: below.top })),
  };
}

/** Returns what a layout needs to know of the bands: the lines of the walls, and the areas that labels must leave free. */
export function obstaclesOf({ headings, walls }: BandParts): Pick<StageLayout, 'walls' | 'reserved'> {
  const buttons = walls.map((wall) => ({ ...wall, left: wall.right - HEAL_WIDTH }));
  // A heading's letters fill only the middle of its line.
  const letters = headings.flatMap((box) => (box === undefined ? [] : { ...box, top: box.top + 3, bottom: box.bottom - 4 }));
  return {
    walls: walls.map(({ left, right, top, bottom }) => {
      const y = (top + bottom) / 2;
      return { from: { x: left, y }, to: { x: right, y } };
    }),
    reserved: [...letters, ...buttons].map(areaOf),
  };
}
