/** The content of a PowerPoint slide, and how its text is fitted. Nothing here depends on the library. */

export interface Paragraph {
  readonly text: string;
  /** The depth of a list item, from 0. Absent for an ordinary paragraph. */
  readonly level?: number;
  /** The links within the text, in its order. */
  readonly links?: readonly Link[];
}

export interface Link {
  readonly address: string;
  readonly label: string;
}

export interface Table {
  /** The first row is the header. All rows have the same number of cells. */
  readonly rows: readonly (readonly Paragraph[])[];
}

export type Block = Paragraph | Table;

export interface SlidePicture {
  /** The address of an image, which may be an SVG. */
  readonly address: string;
  readonly description: string;
  /** A schematic needs little room, and leaves most of the slide to the text. */
  readonly isSchematic?: boolean;
}

export interface Slide {
  readonly title: string;
  readonly blocks: readonly Block[];
  readonly picture?: SlidePicture | undefined;
  readonly link?: Link | undefined;
  readonly notes?: string;
}

/** A rectangle in inches, with the names of the library. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

interface Layout {
  readonly body: Box;
  readonly picture?: Box;
}

/** The boxes on a slide of 13.33 by 7.5 inches. */
export const TITLE_BOX: Box = { x: 0.5, y: 0.2, w: 12.3, h: 0.85 };
export const LINK_BOX: Box = { x: 0.5, y: 6.95, w: 12.3, h: 0.4 };
export const LAYOUTS = {
  Text: { body: { x: 0.5, y: 1.15, w: 12.3, h: 5.7 } },
  Scene: { body: { x: 0.5, y: 1.05, w: 12.3, h: 1.15 }, picture: { x: 0.5, y: 2.25, w: 12.3, h: 4.65 } },
  'Text and picture': { body: { x: 0.5, y: 1.15, w: 4.9, h: 5.7 }, picture: { x: 5.5, y: 1.15, w: 7.35, h: 5.7 } },
  'Text and schematic': { body: { x: 0.5, y: 1.15, w: 8, h: 5.7 }, picture: { x: 8.6, y: 1.15, w: 4.25, h: 5.7 } },
} as const satisfies Record<string, Layout>;

/** Type sizes in points, the preferred one first. */
const TITLE_SIZES = [28, 24, 20, 16, 12];
const BODY_SIZES = [20, 18, 16];
const POINTS_PER_INCH = 72;
/** The average width of a letter, with the room that breaking at words wastes, and the height of a line. Both are in units of the type size. */
const LETTER_WIDTH = { narrow: 0.56, wide: 1.05 };
const BOLD_WIDTH = 1.15;
const LINE_HEIGHT = 1.25;
/** The space after a paragraph, in points. */
export const PARAGRAPH_SPACE = 5;
/** The padding of a table's row, and the space below a table, in inches. */
const TABLE_SPACE = { row: 0.05, below: 0.15 };

export interface FittedSlide extends Slide {
  readonly layout: keyof typeof LAYOUTS;
  readonly titleSize: number;
  readonly bodySize: number;
}

/** Returns the slide with sizes at which its text fits. Text that is too long even at the smallest size continues on further slides. */
export function fitSlide(slide: Slide): readonly FittedSlide[] {
  const titleSize =
    TITLE_SIZES.find((size) => fits([{ text: slide.title }], { ...TITLE_BOX, w: TITLE_BOX.w / BOLD_WIDTH }, size)) ??
    Math.min(...TITLE_SIZES);
  const layouts = layoutsFor(slide.picture);
  for (const layout of layouts) {
    const bodySize = BODY_SIZES.find((size) => fits(slide.blocks, LAYOUTS[layout].body, size));
    if (bodySize !== undefined) return [{ ...slide, layout, titleSize, bodySize }];
  }
  const [layout, bodySize] = [layouts.at(-1) ?? 'Text', Math.min(...BODY_SIZES)];
  const { body } = LAYOUTS[layout];
  const pages: Block[][] = [];
  for (const block of slide.blocks.flatMap((each) => splitToFit(each, body, bodySize))) {
    const page = pages.at(-1);
    if (page !== undefined && fits([...page, block], body, bodySize)) page.push(block);
    else pages.push([block]);
  }
  return pages.map((blocks) => ({ ...slide, blocks, layout, titleSize, bodySize }));
}

/** The preferred layout comes first. */
function layoutsFor(picture: SlidePicture | undefined): readonly FittedSlide['layout'][] {
  if (picture === undefined) return ['Text'];
  return picture.isSchematic ? ['Text and schematic'] : ['Scene', 'Text and picture'];
}

/** Halves a block until each piece fits into the box. */
function splitToFit(block: Block, box: Box, size: number): readonly Block[] {
  const halves = fits([block], box, size) ? undefined : 'rows' in block ? halvesOfTable(block) : halvesOfParagraph(block);
  return halves?.flatMap((half) => splitToFit(half, box, size)) ?? [block];
}

/** Cuts at a space if there is one. */
function halvesOfParagraph(paragraph: Paragraph): readonly Paragraph[] {
  const letters = [...paragraph.text];
  const middle = Math.ceil(letters.length / 2);
  const cut = letters.lastIndexOf(' ', middle - 1) + 1 || middle;
  return [letters.slice(0, cut), letters.slice(cut)].map((half) => ({ ...paragraph, text: half.join('') }));
}

/** Both halves get the header. Returns undefined if there is only one other row. */
function halvesOfTable({ rows: [header = [], ...rows] }: Table): readonly Table[] | undefined {
  const cut = Math.ceil(rows.length / 2);
  return rows.length < 2 ? undefined : [rows.slice(0, cut), rows.slice(cut)].map((half) => ({ rows: [header, ...half] }));
}

function fits(blocks: readonly Block[], { w, h }: Box, size: number): boolean {
  return heightOf(blocks, w, size) <= h;
}

/** Estimates the height in inches, because the fonts of the program that opens the file are not known. */
export function heightOf(blocks: readonly Block[], width: number, size: number): number {
  const heights = blocks.map((block) =>
    'rows' in block ? sum(gridOf(block, width, size).heights) + TABLE_SPACE.below : paragraphHeight(block, width, size),
  );
  return sum(heights);
}

/** Returns the sizes of a table's columns and rows in inches. A column with longer text is wider, but less than in proportion. */
export function gridOf({ rows }: Table, width: number, size: number): { readonly widths: number[]; readonly heights: number[] } {
  const weights = (rows[0] ?? []).map((_cell, column) => Math.sqrt(Math.max(1, ...rows.map((row) => textWidth(row[column]?.text ?? '')))));
  const widths = weights.map((weight) => (width * weight) / sum(weights));
  const heights = rows.map((row) => TABLE_SPACE.row + Math.max(...row.map((cell, at) => paragraphHeight(cell, widths[at] ?? width, size))));
  return { widths, heights };
}

function paragraphHeight({ text, level = -1 }: Paragraph, width: number, size: number): number {
  const room = Math.max(size, (width - 0.2 - 0.35 * Math.min(level + 1, 4)) * POINTS_PER_INCH);
  return (Math.max(1, Math.ceil((size * textWidth(text)) / room)) * size * LINE_HEIGHT + PARAGRAPH_SPACE) / POINTS_PER_INCH;
}

/** In units of the type size. */
function textWidth(text: string): number {
  const wide = text.match(/[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/gu)?.length ?? 0;
  return wide * LETTER_WIDTH.wide + (text.length - wide) * LETTER_WIDTH.narrow;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
