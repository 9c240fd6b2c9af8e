/** Fills the place beside a node with its client: a figure, and under it the request and the result. */

import type { NodeId } from '#raft';
import { fitText, textWidth } from '../../drawing/text-width.ts';
import { type Point, placeOf, radiusOf, type StageLayout } from '../layout.ts';
import { type Area, nearestPoint, type Segment } from '../space.ts';
import type { LabelSizes } from './label-sizes.ts';
import { leftIn, type Slot } from './slot.ts';
import { wrapText } from './wrap-text.ts';

export interface RequestWords {
  /** The wordings of the request and of its result, from long to short. */
  readonly requests: readonly string[];
  readonly results: readonly string[];
  /** The number of further requests that wait at the node, and are not drawn. */
  readonly further: number;
}

export interface PlacedClient extends Area {
  /** The centre of the figure, if it has room. */
  readonly figure: Point | undefined;
  /** The count of further requests, unless the request's line includes it. It stands right of the figure. */
  readonly count: string | undefined;
  /** The request comes first, and then the result. `y` is the middle of a line. */
  readonly lines: readonly { readonly text: string; readonly y: number; readonly isResult: boolean }[];
}

/** The widest that a client gets, as a multiple of its usual width. */
const WIDEST = 2.2;

/** "x=1" still reads as a write, so a request leaves out "put". It then takes a second line if it may, before it shortens its key. */
function fitRequest(wordings: readonly string[], width: number, fontSize: number, mostLines: number): readonly string[] {
  const fits = (words: string): boolean => textWidth(words, fontSize) <= width;
  const shortest = (wordings.at(-1) ?? '').replace(/\bput (?=\S+=)/, '');
  const whole = [...wordings, shortest].find(fits);
  if (whole !== undefined) return [whole];
  const wrapped = wrapText(shortest, width, fontSize);
  if (wrapped.length <= mostLines && shortest.split(' ').every(fits)) return wrapped;
  const [, key = shortest, value = ''] = /^(.+?)(=.{1,3})$/.exec(shortest) ?? [];
  return [fitText(key, width - textWidth(value, fontSize), fontSize) + value];
}

/** A result is never shortened. If no wording fits a line, it takes several. */
function fitResult(wordings: readonly string[], width: number, fontSize: number): readonly string[] {
  const shortest = wordings.at(-1)?.replace(/^→ /, '');
  if (shortest === undefined) return [];
  const whole = [...wordings, shortest].find((wording) => textWidth(wording, fontSize) <= width);
  return whole === undefined ? wrapText(shortest, width, fontSize) : [whole];
}

export function placeClient(slot: Slot, words: RequestWords, sizes: LabelSizes): PlacedClient {
  const { font, clientLine, clientWidth } = sizes;
  const room = Math.min(slot.right - slot.left, WIDEST * clientWidth);
  const result = fitResult(words.results, room, font);
  const count = words.further === 0 ? undefined : `+${words.further}`;
  // A third line takes the figure's room.
  const hasFigureRoom = result.length <= 1 && 2 * clientLine + sizes.figure <= slot.bottom - slot.top;
  // Without its brackets, the count would read as a sum.
  const suffix = count === undefined || hasFigureRoom ? '' : ` (${count})`;
  const request = fitRequest(words.requests, room - textWidth(suffix, font), font, hasFigureRoom && count === undefined ? 2 : 1);
  const hasFigure = hasFigureRoom && request.length === 1;
  const textHeight = (request.length + Math.max(1, result.length)) * clientLine;
  const textTop = Math.max(slot.top, slot.bottom - textHeight);
  const lines = [...request.map((text) => text + suffix), ...result].map((text, line) => ({
    text,
    y: textTop + (line + 0.5) * clientLine,
    isResult: line >= request.length,
  }));
  const width = Math.max(Math.min(room, clientWidth), ...lines.map(({ text }) => textWidth(text, font)));
  const top = hasFigure ? textTop - sizes.figure : textTop;
  const bottom = textTop + textHeight;
  const x = leftIn(slot, width) + width / 2;
  return {
    x,
    y: (top + bottom) / 2,
    width,
    height: bottom - top,
    figure: hasFigure ? { x, y: top + sizes.figure / 2 } : undefined,
    count: hasFigure ? count : undefined,
    lines,
  };
}

/** Returns the line from a client to the rim of its node. */
export function tetherOf(layout: StageLayout, node: NodeId, client: Area): Segment {
  const centre = placeOf(layout, node);
  const from = nearestPoint(layout.rows === undefined ? client : { ...client, height: 0 }, centre);
  const scale = radiusOf(layout, node) / Math.hypot(from.x - centre.x, from.y - centre.y);
  return { from, to: { x: centre.x + (from.x - centre.x) * scale, y: centre.y + (from.y - centre.y) * scale } };
}
