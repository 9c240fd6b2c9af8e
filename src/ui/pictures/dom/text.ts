/** Converts an HTML text node to one SVG text element for each rendered line. */
import { paint, svgElement } from '../elements.ts';
import { fontAttributes, measureText } from './fonts.ts';
import type { Rect } from './geometry.ts';
import { type Clip, isVisible, type Sheet } from './sheet.ts';

export interface TextContext {
  readonly scale: number;
  readonly clip: Clip;
  /** The x coordinate at which an enclosing box cuts lines with an ellipsis. */
  readonly ellipsisAt: number | undefined;
  /** The `text-decoration-line` of the nearest ancestor that has one. */
  readonly decoration: string | undefined;
}

interface Glyph {
  readonly text: string;
  readonly rect: Rect;
}

const graphemes = new Intl.Segmenter();

export function textShapes(sheet: Sheet, node: Text, style: CSSStyleDeclaration, context: TextContext): readonly SVGElement[] {
  const fill = paint('fill', style.color);
  if (fill === undefined || node.data.trim() === '') return [];
  const range = document.createRange();
  range.selectNodeContents(node);
  if (!isVisible(sheet.rect(range.getBoundingClientRect()), context.clip)) return [];
  const size = Number.parseFloat(style.fontSize) * context.scale;
  return linesOf(sheet, node).flatMap((line) => {
    const glyphs = withEllipsis(line, context.ellipsisAt, measureText('…', style).width * size);
    const [first, last] = [glyphs[0], glyphs.at(-1)];
    if (first === undefined || last === undefined) return [];
    const bounds = { ...first.rect, right: last.rect.right };
    const text = transformed(glyphs.map((glyph) => glyph.text).join(''), style.textTransform);
    const { width, ascent } = measureText(text, style);
    // Browsers round glyph widths at small sizes and other readers do not. The spacing restores the line's width on the page.
    const spacing = (bounds.right - bounds.left - width * size) / glyphs.length;
    const attributes = {
      x: bounds.left,
      y: bounds.top + (bounds.bottom - bounds.top) * ascent,
      ...fontAttributes(style, context.scale, sheet.fontFamily),
      ...fill,
      'letter-spacing': Math.abs(spacing * glyphs.length) < 1 ? undefined : spacing,
      'text-decoration': context.decoration,
    };
    return sheet.clipped([svgElement('text', attributes, [text])], bounds, context.clip);
  });
}

/** Returns the rendered glyphs of each line, without collapsed, leading or trailing white space. A tab also starts a new line of glyphs. */
function linesOf(sheet: Sheet, node: Text): readonly (readonly Glyph[])[] {
  const range = document.createRange();
  const lines: Glyph[][] = [];
  let line: Glyph[] = [];
  for (const { segment, index } of graphemes.segment(node.data)) {
    range.setStart(node, index);
    range.setEnd(node, index + segment.length);
    const client = [...range.getClientRects()].findLast(({ width }) => width > 0);
    if (client === undefined) continue;
    const rect = sheet.rect(client);
    const previous = line.at(-1)?.rect;
    // A gap or a step back also separates runs of text with different directions.
    const continues = previous !== undefined && Math.abs(rect.top - previous.top) < 2 && Math.abs(rect.left - previous.right) < 2;
    if (!continues || segment === '\t') line = [];
    const isSpace = segment.trim() === '';
    if (line.length === 0 && isSpace) continue;
    if (line.length === 0) lines.push(line);
    line.push({ text: isSpace ? ' ' : segment, rect });
  }
  return lines.map((glyphs) => glyphs.slice(0, glyphs.findLastIndex(({ text }) => text !== ' ') + 1));
}

function withEllipsis(line: readonly Glyph[], edge: number | undefined, width: number): readonly Glyph[] {
  if (edge === undefined || (line.at(-1)?.rect.right ?? 0) <= edge + 0.5) return line;
  const kept = line.filter(({ rect }) => rect.right <= edge - width);
  const end = kept.at(-1)?.rect;
  return end === undefined ? line : [...kept, { text: '…', rect: { ...end, left: end.right, right: end.right + width } }];
}

function transformed(text: string, transform: string): string {
  return transform === 'uppercase' ? text.toUpperCase() : transform === 'lowercase' ? text.toLowerCase() : text;
}
