/**
 * Where the lanes lie. Positions are "along" time and "across" the lanes, in pixels; time runs to the right or downwards.
 * Text always has the size of the logs' text, so lanes that do not fit make the grid larger than its room.
 */
import type { Box } from '../../drawing/drawing.ts';
import { round, type Shape, type WordShape, word } from '../../drawing/shapes.ts';
import { textWidth } from '../../drawing/text-width.ts';
import { CELL } from '../../log/entry-cell.ts';
import type { Point } from '../../stage/index.ts';

export interface GridOptions {
  readonly isDown: boolean;
  /** The room across the lanes. */
  readonly room: number;
  readonly lanes: number;
  readonly hasClient: boolean;
  /** A row for the names of scenes, or for the time axis. */
  readonly heading: 'scenes' | 'axis' | 'none';
}

export interface Grid {
  readonly isDown: boolean;
  readonly lanes: number;
  /** The whole extent across. */
  readonly size: number;
  /** The distance between two lanes, and the centre of the first. */
  readonly pitch: number;
  readonly first: number;
  /** The centre of the client lane. */
  readonly client: number | undefined;
  /** The lines of the heading's row, where time runs to the right. */
  readonly headingLines: number;
  /** The lines of the row under the lanes that names the commands. */
  readonly footerLines: number;
  /** Cells and the client's words have two lines. */
  readonly isRoomy: boolean;
  readonly cellHeight: number;
}

const FONT = 12;
export const LINE = 13;
/** The thickness of a lane. */
export const BAND = 16;
/** The height of a cell with one line. */
export const LOW_CELL = BAND + 1;
/** The height of a footer with one line. */
const FOOTER = 18;

const PITCH = { min: 25, roomy: 42, comfortable: 48, generous: 60, max: 140, minDown: 54, maxDown: 130 } as const;

export function gridOf({ isDown, room, lanes, hasClient, heading }: GridOptions): Grid {
  if (isDown) {
    const columns = lanes + (hasClient ? 1 : 0);
    const pitch = clamp(room / columns, PITCH.minDown, PITCH.maxDown);
    const client = hasClient ? pitch / 2 : undefined;
    const first = pitch * (hasClient ? 1.5 : 0.5);
    return {
      isDown,
      lanes,
      size: pitch * columns,
      pitch,
      first,
      client,
      headingLines: 0,
      footerLines: 0,
      isRoomy: true,
      cellHeight: CELL.twoLines,
    };
  }
  const isRoomy = room >= roomFor(PITCH.roomy, { lanes, hasClient, heading });
  const clientRow = hasClient ? rowOf(isRoomy ? 2 : 1) : 0;
  const hasSpareLine = room >= lanes * (PITCH.min + 6) + clientRow + FOOTER + rowOf(1);
  const lines = { scenes: isRoomy ? 2 : Number(hasSpareLine), axis: 1, none: 0 }[heading];
  const top = rowOf(lines) + clientRow;
  const footerLines = room >= top + lanes * PITCH.generous + footerOf(2) ? 2 : 1;
  const pitch = clamp(Math.floor((room - top - footerOf(footerLines)) / lanes), PITCH.min, PITCH.max);
  const client = hasClient ? rowOf(lines) + clientRow / 2 : undefined;
  // Notes stand above a lane, so the first lane needs more room than the last.
  const first = top + Math.round(isRoomy ? Math.min(pitch * 0.62, pitch - CELL.twoLines / 2 - 1) : pitch / 2);
  const cellHeight = isRoomy ? CELL.twoLines : LOW_CELL;
  const size = top + lanes * pitch + footerOf(footerLines);
  return { isDown, lanes, size, pitch, first, client, headingLines: lines, footerLines, isRoomy, cellHeight };
}

function footerOf(lines: number): number {
  return FOOTER + (lines - 1) * LINE;
}

/** Returns the room across in which nothing is cramped. */
export function comfortableRoom(options: Omit<GridOptions, 'room'>): number {
  return options.isDown ? (options.lanes + 1) * 80 : roomFor(PITCH.comfortable, options);
}

function roomFor(pitch: number, { lanes, hasClient, heading }: Omit<GridOptions, 'room' | 'isDown'>): number {
  return lanes * pitch + FOOTER + (hasClient ? rowOf(2) : 0) + rowOf({ scenes: 2, axis: 1, none: 0 }[heading]);
}

function rowOf(lines: number): number {
  return lines === 0 ? 0 : lines * LINE + 4;
}

export function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

/** A fraction names a place between two lanes. */
export function laneCentre({ first, pitch }: Grid, lane: number): number {
  return first + lane * pitch;
}

/** Returns where the lanes begin and end across, with the client's. */
export function laneExtent(grid: Grid): readonly [number, number] {
  return grid.isDown ? [0, grid.size] : [rowOf(grid.headingLines), grid.size - footerOf(grid.footerLines)];
}

export function pointAt({ isDown }: Pick<Grid, 'isDown'>, along: number, across: number): Point {
  return isDown ? { x: round(across), y: round(along) } : { x: round(along), y: round(across) };
}

export function boxAround({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export function centreOf({ x, y, width, height }: Box): Point {
  return { x: round(x + width / 2), y: round(y + height / 2) };
}

export function boxBetween(grid: Grid, [from, to]: readonly [number, number], [near, far]: readonly [number, number]): Box {
  const { x, y } = pointAt(grid, from, near);
  const size = pointAt(grid, to - from, far - near);
  return { x, y, width: size.x, height: size.y };
}

export function linePath(a: Point, b: Point): string {
  return `M${round(a.x)} ${round(a.y)}L${round(b.x)} ${round(b.y)}`;
}

const WIDTHS = new Map<string, number>();
const MAX_WIDTHS = 2_000;

/** Every step measures the same few words again. */
export function widthOf(text: string): number {
  if (WIDTHS.size > MAX_WIDTHS) WIDTHS.clear();
  const width = WIDTHS.get(text) ?? textWidth(text, FONT);
  WIDTHS.set(text, width);
  return width;
}

/** Returns the first wording that fits, or else the last one cut short. It is empty if not even a few letters fit. */
export function fitted(wordings: readonly string[], room: number): string {
  const whole = wordings.find((wording) => widthOf(wording) <= room);
  if (whole !== undefined) return whole;
  const letters = [...(wordings.at(-1) ?? '')].slice(0, Math.max(0, room / 3));
  while (letters.length > 0 && textWidth(`${letters.join('')}…`, FONT) > room) letters.pop();
  return letters.length < 3 ? '' : `${letters.join('').trimEnd()}…`;
}

/** Words that are centred on a point, unless they have another anchor. */
export function label({ x, y }: Point, text: string, ink: string, more: Partial<WordShape> = {}): Shape {
  return word(x, y + 4.3, text, ink, { font: 'text', ...more });
}
