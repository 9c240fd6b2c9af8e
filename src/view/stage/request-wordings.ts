/** The wordings of a request's label, from the full one to one that fits beside any row. */

import { fitText, textWidth } from '../drawing/text-width.ts';
import type { StageLayout } from './layout.ts';
import { widestSlot } from './row-labels.ts';
import type { Size } from './space.ts';

/** The request, and its outcome if it has one. */
type Lines = readonly string[];

export interface RequestWording {
  readonly lines: Lines;
  readonly hasFigure: boolean;
}

/** Pixels: the width of the client's figure, the height of a line, and the padding around the lines. */
export const REQUEST = { figure: 22, line: 14, padding: 6 } as const;
const FONT_SIZE = 12;
/** The width of a shortened label on a ring, in pixels. */
const SHORT_WIDTH = 92;

export function requestSize({ lines, hasFigure }: RequestWording): Size {
  const width = Math.max(...lines.map((line) => textWidth(line, FONT_SIZE))) + 2 * REQUEST.padding;
  return { width: width + (hasFigure ? REQUEST.figure : 0), height: lines.length * REQUEST.line + REQUEST.padding };
}

/** `texts` and the result are ordered largest first. Only `smallest` may be cut. */
export function requestWordings({ rows }: Pick<StageLayout, 'rows'>, texts: readonly Lines[], smallest: Lines): readonly RequestWording[] {
  const width = (rows === undefined ? SHORT_WIDTH : widestSlot(rows)) - 2 * REQUEST.padding;
  const cut = withoutJoiner(smallest).map((line, position) => (position === 0 ? fitRequest(line, width) : fitText(line, width, FONT_SIZE)));
  const shortened = smallest.map((line, position) => (textWidth(line, FONT_SIZE) <= width ? line : (cut[position] ?? line)));
  const withFigure = texts.flatMap((lines) => [[lines.join(' ')], lines]).map((lines) => ({ lines, hasFigure: true }));
  const bare = [texts.at(-1) ?? smallest, shortened, cut.slice(0, 1)];
  return [...withFigure, ...bare.map((lines) => ({ lines, hasFigure: false }))];
}

/** "x=1" still reads as a write, so a request leaves out "put" if the rest then fits whole. */
function fitRequest(request: string, width: number): string {
  const wordings = [request, request.replace(/\bput (?=\S+=)/, '')];
  return wordings.find((wording) => textWidth(wording, FONT_SIZE) <= width) ?? fitText(request, width, FONT_SIZE);
}

/** Removes the colon or the arrow that joins a request to its outcome. */
function withoutJoiner([request = '', outcome]: Lines): Lines {
  if (outcome === undefined) return [request];
  return outcome.startsWith('→ ') ? [request, outcome.slice(2)] : [request.replace(/:$/, ''), outcome];
}
