/** Estimates the room that text takes on a slide, in inches. The fonts of the program that opens the file are not known, so it errs upwards. */
import { textWidth } from '#view/drawing';
import { type Box, type Paragraph, type Run, textOf } from './slide.ts';

const POINTS_PER_INCH = 72;
/** In units of the type size. Chinese fonts have taller lines. */
const LINE_HEIGHT = { latin: 1.2, chinese: 1.45 };
/** The space after a paragraph, in points. */
export const PARAGRAPH_SPACE = 5;
/** The margins of a box or a cell, both sides together. */
export const MARGINS = { x: 0.2, y: 0.1 };
const LEVEL_INDENT = 0.375;
/** The deepest level that the schema allows. */
export const DEEPEST_LEVEL = 8;

const CHINESE = /[\u2e80-\uffef]/;
/** A line can break after a space, and around a Chinese character. */
const WORDS = /[\u2e80-\uffef]|[^\s\u2e80-\uffef]+\s*|\s+/gu;

/** `textWidth` rounds up to a whole unit, which would add up over the words of a line. */
const inches = (text: string, size: number): number => textWidth(text, 100 * size) / 100 / POINTS_PER_INCH;

const wordsOf = (paragraph: Paragraph): readonly string[] => textOf(paragraph).match(WORDS) ?? [];

/** The width of bold text in units of that of plain text, and of a character of code in units of the type size. */
const [BOLD_WIDTH, CODE_WIDTH] = [1.1, 0.64];

function runInches({ text, isBold, isCode }: Run, size: number): number {
  return Math.max(inches(text, size) * (isBold ? BOLD_WIDTH : 1), isCode ? (text.length * CODE_WIDTH * size) / POINTS_PER_INCH : 0);
}

/** Returns the runs between two positions in a paragraph's text. */
function runsBetween({ runs }: Paragraph, from: number, to: number): readonly Run[] {
  let start = 0;
  return runs.flatMap((run) => {
    const text = run.text.slice(Math.max(0, from - start), Math.max(0, to - start));
    start += run.text.length;
    return text === '' ? [] : { ...run, text };
  });
}

/** Returns the width of each word, without and with the spaces after it. */
function wordWidths(paragraph: Paragraph, size: number): readonly { readonly own: number; readonly spaced: number }[] {
  let start = 0;
  return wordsOf(paragraph).map((word) => {
    const widthOf = ({ length }: string): number => sum(runsBetween(paragraph, start, start + length).map((run) => runInches(run, size)));
    const widths = { own: widthOf(word.trimEnd()), spaced: widthOf(word) };
    start += word.length;
    return widths;
  });
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** The width of a box in which the paragraph takes one line. */
export const lineWidth = (paragraph: Paragraph, size: number): number =>
  sum(wordWidths(paragraph, size).map(({ spaced }) => spaced)) + MARGINS.x;

/** The width of the narrowest box that breaks no word. */
export function leastWidth(paragraph: Paragraph, size: number): number {
  return wordWidths(paragraph, size).reduce((most, { own }) => Math.max(most, own), 0) + MARGINS.x;
}

/** The height of a paragraph's lines in a box of this width. */
export function linesHeight(paragraph: Paragraph, width: number, size: number): number {
  const { level = -1 } = paragraph;
  const room = Math.max(size / POINTS_PER_INCH, width - MARGINS.x - LEVEL_INDENT * (Math.min(level, DEEPEST_LEVEL) + 1));
  let [lines, used] = [1, 0];
  for (const word of wordWidths(paragraph, size)) {
    const own = word.own - 1e-6;
    if (used > 0 && used + own > room) [lines, used] = [lines + 1, 0];
    // A word that is wider than the box takes several lines.
    const more = Math.max(0, Math.ceil(own / room) - 1);
    [lines, used] = [lines + more, used + word.spaced - more * room];
  }
  return (lines * size * LINE_HEIGHT[CHINESE.test(textOf(paragraph)) ? 'chinese' : 'latin']) / POINTS_PER_INCH;
}

export function fits(paragraphs: readonly Paragraph[], { w, h }: Pick<Box, 'w' | 'h'>, size: number): boolean {
  const spaces = ((paragraphs.length - 1) * PARAGRAPH_SPACE) / POINTS_PER_INCH;
  return sum(paragraphs.map((paragraph) => linesHeight(paragraph, w, size))) + spaces + MARGINS.y <= h;
}

/** Cuts between words if there are several. The second half continues a list item without its marker. */
export function halvesOf(paragraph: Paragraph): readonly [Paragraph, Paragraph] {
  const words = wordsOf(paragraph);
  const pieces = words.length > 1 ? words : [...textOf(paragraph)];
  const cut = pieces.slice(0, Math.ceil(pieces.length / 2)).join('').length;
  return [
    { ...paragraph, runs: runsBetween(paragraph, 0, cut) },
    { ...paragraph, runs: runsBetween(paragraph, cut, Number.POSITIVE_INFINITY), marker: '' },
  ];
}

/** Fills pages with the items in their order. `isWithinPage` must accept each item alone. */
export function pagesOf<Item>(items: readonly Item[], isWithinPage: (items: readonly Item[]) => boolean): readonly (readonly Item[])[] {
  const pages: Item[][] = [];
  for (const item of items) {
    const page = pages.at(-1);
    if (page !== undefined && isWithinPage([...page, item])) page.push(item);
    else pages.push([item]);
  }
  return pages;
}
