/** Writes slides as a PowerPoint file. This is the only module that uses pptxgenjs, which is poorly kept, and it repairs that library's output. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import Presentation from 'pptxgenjs';
import {
  type Box,
  type FittedSlide,
  fitSlide,
  gridOf,
  heightOf,
  LAYOUTS,
  LINK_BOX,
  type Link,
  PARAGRAPH_SPACE,
  type Paragraph,
  type Slide,
  type Table,
  TITLE_BOX,
} from './slide.ts';

/** PowerPoint does not follow a longer address, and is reported to call the file damaged. */
const LONGEST_LINK = 2_000;
const TABLE_COLOURS = { line: 'BFBFBF', header: 'F2F2F2' };

export interface Png {
  /** A data URL. */
  readonly data: string;
  readonly width: number;
  readonly height: number;
}

interface WriteOptions {
  readonly title: string;
  /** A BCP 47 tag, by which programs choose their fonts and their spelling checker. */
  readonly language: string;
  /** The sentence on a slide that has lost a link. */
  readonly linkTooLong: string;
  readonly toPng: (address: string) => Promise<Png>;
  readonly onProgress: (done: number, total: number) => void;
  readonly signal: AbortSignal;
}

/** XML cannot hold control characters or lone surrogates. */
const xmlText = (text: string): string => text.toWellFormed().replace(/[^\P{Cc}\n\t]|[\ufffe\uffff]/gu, ' ');

const isTooLong = ({ address }: Link): boolean => address.length > LONGEST_LINK;

/** Returns true if the slide has a link that the file cannot include. */
export function lacksLink({ link, blocks }: Slide): boolean {
  const paragraphs = blocks.flatMap((block) => ('rows' in block ? block.rows.flat() : block));
  return [link ?? [], ...paragraphs.map(({ links = [] }) => links)].flat().some(isTooLong);
}

export async function writePptx(slides: readonly Slide[], options: WriteOptions): Promise<Uint8Array<ArrayBuffer>> {
  const { title, toPng, onProgress, signal } = options;
  const deck = Object.assign(new Presentation(), { layout: 'LAYOUT_WIDE', title: xmlText(title), author: '', company: '', subject: '' });
  const placeholder = (type: 'title' | 'body', box: Box) => ({
    placeholder: { options: { name: type, type, ...box, align: 'left' as const, valign: 'top' as const }, text: '' },
  });
  for (const [name, { body }] of Object.entries(LAYOUTS)) {
    deck.defineSlideMaster({ title: name, objects: [placeholder('title', TITLE_BOX), placeholder('body', body)] });
  }
  const fitted = slides.flatMap(fitSlide);
  let png: Png | undefined;
  for (const [position, slide] of fitted.entries()) {
    onProgress(position, fitted.length);
    // A question has the picture of its scene, and continued text has that of its first slide.
    if (slide.picture?.address !== fitted[position - 1]?.picture?.address) png = slide.picture && (await toPng(slide.picture.address));
    signal.throwIfAborted();
    fill(deck.addSlide({ masterName: slide.layout }), slide, png, options);
  }
  const written = await deck.write({ outputType: 'uint8array' });
  signal.throwIfAborted();
  return repaired(written as Uint8Array);
}

function fill(page: Presentation.Slide, slide: FittedSlide, png: Png | undefined, { language: lang, linkTooLong }: WriteOptions): void {
  const { title, titleSize, picture, link, notes } = slide;
  page.addText(xmlText(title), { placeholder: 'title', fontSize: titleSize, bold: true, lang });
  addBody(page, slide, lang);
  const layout = LAYOUTS[slide.layout];
  if (png !== undefined && 'picture' in layout) {
    const { x, y, w, h } = layout.picture;
    const scale = Math.min(w / png.width, h / png.height);
    const altText = xmlText(picture?.description ?? '').replace(/\s+/g, ' ');
    page.addImage({ data: png.data, x: x + (w - scale * png.width) / 2, y, w: scale * png.width, h: scale * png.height, altText });
  }
  const links = link === undefined || isTooLong(link) ? [] : [link];
  const footer = [...links.map(({ label }) => label), ...(lacksLink(slide) ? [linkTooLong] : [])].join('  ');
  if (footer !== '') page.addText(runsOf({ text: footer, links }, { lang }), { ...LINK_BOX, fontSize: 14 });
  if (notes) page.addNotes(xmlText(notes));
}

/** The text up to the first table goes into the placeholder. Each table, and the text after it, gets a box of its own. */
function addBody(page: Presentation.Slide, { blocks, layout, bodySize: fontSize }: FittedSlide, lang: string): void {
  const { x, y: top, w } = LAYOUTS[layout].body;
  const boxOf = (from: number, to: number): Box => {
    const [above, own] = [blocks.slice(0, from), blocks.slice(from, to)];
    return { x, y: top + heightOf(above, w, fontSize), w, h: heightOf(own, w, fontSize) };
  };
  const textOf = (from: number, to: number): Presentation.TextProps[] =>
    blocks.slice(from, to).flatMap((block) => ('rows' in block ? [] : runsOf(block, { fontSize, paraSpaceAfter: PARAGRAPH_SPACE, lang })));
  const tables = blocks.flatMap((block, at) => ('rows' in block ? { table: block, at } : []));
  const opening = textOf(0, tables[0]?.at ?? blocks.length);
  page.addText(opening.length > 0 ? opening : ' ', { placeholder: 'body' });
  for (const [position, { table, at }] of tables.entries()) {
    addTable(page, table, boxOf(at, at + 1), { fontSize, lang });
    const end = tables[position + 1]?.at ?? blocks.length;
    if (end > at + 1) page.addText(textOf(at + 1, end), { ...boxOf(at + 1, end), valign: 'top' });
  }
}

function addTable(page: Presentation.Slide, table: Table, { x, y, w }: Box, style: { fontSize: number; lang: string }): void {
  const { widths, heights } = gridOf(table, w, style.fontSize);
  const rows = table.rows.map((cells, row) =>
    cells.map((cell) => ({
      text: runsOf(cell, { ...style, bold: row === 0 }),
      options: row === 0 ? { ...style, fill: { color: TABLE_COLOURS.header } } : { ...style },
    })),
  );
  page.addTable(rows, { x, y, w, colW: widths, rowH: heights, valign: 'middle', border: { pt: 1, color: TABLE_COLOURS.line } });
}

/** Splits a paragraph at its links. The library begins a new paragraph at each run that has a bullet, and after each that ends a line. */
function runsOf({ text, level, links = [] }: Paragraph, style: Presentation.TextPropsOptions): Presentation.TextProps[] {
  const pieces: { readonly text: string; readonly url?: string }[] = [];
  let rest = text;
  for (const link of links) {
    const at = rest.indexOf(link.label);
    if (at < 0 || isTooLong(link)) continue;
    pieces.push({ text: rest.slice(0, at) }, { text: link.label, url: link.address });
    rest = rest.slice(at + link.label.length);
  }
  const all = [...pieces, { text: rest }].filter((piece) => piece.text !== '' || text === '');
  return all.map((piece, at) => ({
    text: xmlText(piece.text),
    options: {
      ...style,
      breakLine: at === all.length - 1,
      ...(at === 0 && level !== undefined && { bullet: true, indentLevel: level }),
      ...('url' in piece && { hyperlink: { url: piece.url } }),
    },
  }));
}

/** The library declares one slide master for each slide, but writes only the first. PowerPoint is reported to refuse such a file. */
function repaired(written: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts = Object.fromEntries(Object.entries(unzipSync(written)).filter(([name]) => !name.endsWith('/')));
  const { '[Content_Types].xml': declared = new Uint8Array(), ...others } = parts;
  const types = strFromU8(declared).replace(/<Override PartName="\/([^"]+)"[^>]*>/g, (entry, name: string) => (name in parts ? entry : ''));
  const entries = Object.entries(others).map(([name, bytes]) => {
    const content = /^ppt\/slides\/slide\d+\.xml$/.test(name) ? strToU8(repairedSlide(strFromU8(bytes))) : bytes;
    // A PNG is compressed already.
    return [name, [content, { level: name.endsWith('.png') ? 0 : 6 }]];
  });
  return zipSync({ '[Content_Types].xml': strToU8(types), ...Object.fromEntries(entries) }) as Uint8Array<ArrayBuffer>;
}

/** The library repeats a paragraph's properties before each of its runs, and can give a table the id of another shape. Both are invalid. */
function repairedSlide(xml: string): string {
  let id = 0;
  return xml.replace(/(?<=<\/a:r>)<a:pPr[^>]*(?:\/>|(?<!\/)>.*?<\/a:pPr>)/g, '').replace(/(?<=<p:cNvPr id=")\d+/g, () => `${++id}`);
}
