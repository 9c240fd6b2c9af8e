/** The content of a PowerPoint slide, and how its text is fitted. Nothing here depends on the library. */

export interface Paragraph {
  readonly text: string;
  /** The depth of a list item, from 0. Absent for an ordinary paragraph. */
  readonly level?: number;
}

export interface SlidePicture {
  /** The address of an image, which may be an SVG. */
  readonly address: string;
  readonly description: string;
}

export interface Slide {
  readonly title: string;
  readonly paragraphs: readonly Paragraph[];
  readonly picture?: SlidePicture | undefined;
  readonly link?: { readonly address: string; readonly label: string } | undefined;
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
export const LINK_BOX: Box = { x: 0.5, y: 6.95, w: 6, h: 0.4 };
export const LAYOUTS = {
  Text: { body: { x: 0.5, y: 1.15, w: 12.3, h: 5.7 } },
  Scene: { body: { x: 0.5, y: 1.05, w: 12.3, h: 1.15 }, picture: { x: 0.5, y: 2.25, w: 12.3, h: 4.65 } },
  'Text and picture': { body: { x: 0.5, y: 1.15, w: 4.9, h: 5.7 }, picture: { x: 5.5, y: 1.15, w: 7.35, h: 5.7 } },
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
  const layouts = slide.picture === undefined ? (['Text'] as const) : (['Scene', 'Text and picture'] as const);
  for (const layout of layouts) {
    const bodySize = BODY_SIZES.find((size) => fits(slide.paragraphs, LAYOUTS[layout].body, size));
    if (bodySize !== undefined) return [{ ...slide, layout, titleSize, bodySize }];
  }
  const [layout, bodySize] = [layouts.at(-1) ?? 'Text', Math.min(...BODY_SIZES)];
  const { body } = LAYOUTS[layout];
  const pages: Paragraph[][] = [];
  for (const paragraph of slide.paragraphs.flatMap((each) => splitToFit(each, body, bodySize))) {
    const page = pages.at(-1);
    if (page !== undefined && fits([...page, paragraph], body, bodySize)) page.push(paragraph);
    else pages.push([paragraph]);
  }
  return pages.map((paragraphs) => ({ ...slide, paragraphs, layout, titleSize, bodySize }));
}

/** Halves a paragraph, at a space if it has one, until each piece fits into the box. */
function splitToFit(paragraph: Paragraph, box: Box, size: number): readonly Paragraph[] {
  if (fits([paragraph], box, size)) return [paragraph];
  const letters = [...paragraph.text];
  const middle = Math.ceil(letters.length / 2);
  const cut = letters.lastIndexOf(' ', middle - 1) + 1 || middle;
  return [letters.slice(0, cut), letters.slice(cut)].flatMap((part) => splitToFit({ ...paragraph, text: part.join('') }, box, size));
}

/** Estimates the height of the text, because the fonts of the program that opens the file are not known. */
function fits(paragraphs: readonly Paragraph[], { w, h }: Box, size: number): boolean {
  const heightOf = ({ text, level = -1 }: Paragraph): number => {
    const wide = text.match(/[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/gu)?.length ?? 0;
    const width = size * (wide * LETTER_WIDTH.wide + (text.length - wide) * LETTER_WIDTH.narrow);
    const room = (w - 0.2 - 0.35 * Math.min(level + 1, 4)) * POINTS_PER_INCH;
    return Math.max(1, Math.ceil(width / room)) * size * LINE_HEIGHT + PARAGRAPH_SPACE;
  };
  return paragraphs.reduce((sum, paragraph) => sum + heightOf(paragraph), 0) <= h * POINTS_PER_INCH;
}
