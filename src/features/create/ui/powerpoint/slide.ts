/** The content of a PowerPoint slide, and the boxes that hold it. Nothing here depends on the library. */

export interface Run {
  readonly text: string;
  readonly isBold?: boolean;
  readonly isItalic?: boolean;
  readonly isCode?: boolean;
  /** The target of a link. */
  readonly address?: string | undefined;
}

export interface Paragraph {
  readonly runs: readonly Run[];
  /** The depth of a list item, from 0. Absent for an ordinary paragraph. */
  readonly level?: number;
  /** The number or the sign of a list item, in place of a bullet. It is empty for a further paragraph of an item. */
  readonly marker?: number | string | undefined;
}

export interface Link {
  readonly address: string;
  readonly label: string;
}

export interface Table {
  readonly caption?: Paragraph | undefined;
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
  /** The picture has the shape of a scene's box, so it is larger below a text than beside it. */
  readonly isWide?: boolean;
  /** A plot is drawn for the whole width of the slide, and its labels would be too small beside a text. */
  readonly isPlot?: boolean;
}

export interface Slide {
  readonly title: string;
  readonly blocks: readonly Block[];
  readonly picture?: SlidePicture | undefined;
  readonly link?: Link | undefined;
  readonly notes?: string;
  /** Only the title slide has these: the titles of the lecture's parts. */
  readonly contents?: readonly string[];
}

export const plain = (text: string): Paragraph => ({ runs: [{ text }] });

export const textOf = ({ runs }: Paragraph): string => runs.map(({ text }) => text).join('');

/** A rectangle in inches, with the names of the library. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

export interface Layout {
  readonly title: Box;
  readonly body: Box;
  readonly picture?: Box;
  readonly table?: Box;
  readonly contents?: Box;
}

const wide = (y: number, h: number): Box => ({ x: 0.5, y, w: 12.3, h });
const title = wide(0.2, 0.85);

/** The boxes on a slide of 13.33 by 7.5 inches. None depends on the text in another, so a wrong estimate moves nothing. */
export const LINK_BOX = wide(6.95, 0.4);
export const LAYOUTS = {
  Title: { title: wide(0.4, 1.2), body: wide(1.6, 1.7), contents: wide(3.4, 3.5) },
  Text: { title, body: wide(1.15, 5.7) },
  Table: { title, body: wide(1.05, 0.75), table: wide(1.85, 5.05) },
  'Table and picture': {
    title,
    body: { ...wide(1.05, 0.75), w: 7.3 },
    table: { ...wide(1.85, 5.05), w: 7.3 },
    picture: { x: 8, y: 1.15, w: 4.85, h: 5.7 },
  },
  Plot: { title, body: wide(1.05, 0.75), picture: wide(1.85, 5.05) },
  Scene: { title, body: wide(1.05, 1.15), picture: wide(2.25, 4.65) },
  'Scene with more text': { title, body: wide(1.05, 1.95), picture: wide(3.05, 3.85) },
  'Text and picture': { title, body: { x: 0.5, y: 1.15, w: 4.9, h: 5.7 }, picture: { x: 5.5, y: 1.15, w: 7.35, h: 5.7 } },
  'Text and schematic': { title, body: { x: 0.5, y: 1.15, w: 8, h: 5.7 }, picture: { x: 8.6, y: 1.15, w: 4.25, h: 5.7 } },
} as const satisfies Record<string, Layout>;
