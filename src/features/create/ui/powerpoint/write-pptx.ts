/** Writes slides as a PowerPoint file. This is the only module that uses pptxgenjs, whose output `repair-pptx.ts` corrects. */
import { unzipSync, zipSync } from 'fflate';
import Presentation from 'pptxgenjs';
import { type FittedSlide, fitSlide } from './fit-slide.ts';
import type { FittedTable } from './fit-table.ts';
import { DEEPEST_LEVEL, PARAGRAPH_SPACE } from './fit-text.ts';
import { repaired } from './repair-pptx.ts';
import { type Box, LAYOUTS, type Layout, LINK_BOX, type Paragraph, type Run, type Slide } from './slide.ts';

/** PowerPoint does not follow a longer address, and is reported to call the file damaged. */
const LONGEST_LINK = 2_000;
/** Every system has this font or one with the same widths, so the estimates of the text's size hold. */
const FONT = 'Arial';
const CODE_FONT = 'Courier New';
/** The highest number that the schema allows a list to begin with. */
const HIGHEST_NUMBER = 32_767;
/** Points. The library ignores 0, and a paragraph would then inherit the master's space before it. */
const NO_SPACE = 0.01;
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

const isTooLong = ({ address = '' }: Pick<Run, 'address'>): boolean => address.length > LONGEST_LINK;

const hasLongLink = (paragraphs: readonly Paragraph[]): boolean => paragraphs.some(({ runs }) => runs.some(isTooLong));

/** Returns true if the slide has a link that the file cannot include. */
export function lacksLink({ link, blocks }: Slide): boolean {
  return isTooLong(link ?? {}) || hasLongLink(blocks.flatMap((block) => ('rows' in block ? block.rows.flat() : block)));
}

export async function writePptx(slides: readonly Slide[], options: WriteOptions): Promise<Uint8Array<ArrayBuffer>> {
  const { title, toPng, onProgress, signal } = options;
  const deck = Object.assign(new Presentation(), { layout: 'LAYOUT_WIDE', title: xmlText(title), author: '', company: '', subject: '' });
  deck.theme = { headFontFace: FONT, bodyFontFace: FONT };
  const placeholder = (type: 'title' | 'body', box: Box) => ({
    placeholder: { options: { name: type, type, ...box, align: 'left' as const, valign: 'top' as const }, text: '' },
  });
  for (const [name, boxes] of Object.entries(LAYOUTS)) {
    deck.defineSlideMaster({ title: name, objects: [placeholder('title', boxes.title), placeholder('body', boxes.body)] });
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
  const parts = Object.entries(repaired(unzipSync(written as Uint8Array), options.language, 'Title'));
  // Some programs expect the content types first. A PNG is compressed already.
  const entries = parts
    .sort(([a], [b]) => Number(b.startsWith('[')) - Number(a.startsWith('[')))
    .map(([name, bytes]) => [name, [bytes, { level: name.endsWith('.png') ? 0 : 6 }]]);
  return zipSync(Object.fromEntries(entries)) as Uint8Array<ArrayBuffer>;
}

function fill(page: Presentation.Slide, slide: FittedSlide, png: Png | undefined, { language: lang, linkTooLong }: WriteOptions): void {
  const { title, titleSize, body, bodySize, table, below, contents, picture, link, notes } = slide;
  const layout: Layout = LAYOUTS[slide.layout];
  const textOf = (paragraphs: readonly Paragraph[], fontSize: number): Presentation.TextProps[] =>
    paragraphs.flatMap((paragraph) => runsOf(paragraph, { fontSize, paraSpaceBefore: NO_SPACE, paraSpaceAfter: PARAGRAPH_SPACE, lang }));
  page.addText(xmlText(title), { placeholder: 'title', fontSize: titleSize, bold: true, lang });
  // An empty placeholder would show its prompt in an editor.
  page.addText(body.length > 0 ? textOf(body, bodySize) : ' ', { placeholder: 'body' });
  if (table !== undefined && layout.table !== undefined) addTable(page, table, layout.table, lang);
  if (below !== undefined) page.addText(textOf(below.paragraphs, below.size), { ...below.box, valign: 'top' });
  if (contents !== undefined && layout.contents !== undefined) {
    const { x, w } = layout.contents;
    const width = w / contents.columns.length;
    for (const [at, column] of contents.columns.entries())
      page.addText(textOf(column, contents.size), { ...layout.contents, x: x + at * width, w: width, valign: 'top' });
  }
  if (png !== undefined && layout.picture !== undefined) {
    const { x, y, w, h } = layout.picture;
    const scale = Math.min(w / png.width, h / png.height);
    const altText = xmlText(picture?.description ?? '').replace(/\s+/g, ' ');
    page.addImage({ data: png.data, x: x + (w - scale * png.width) / 2, y, w: scale * png.width, h: scale * png.height, altText });
  }
  const linkRuns = link === undefined || isTooLong(link) ? [] : [{ text: link.label, address: link.address }];
  const isLinkLost = isTooLong(link ?? {}) || hasLongLink([...body, ...(table?.rows.flat() ?? []), ...(below?.paragraphs ?? [])]);
  const runs = [...linkRuns, ...(isLinkLost ? [{ text: `${linkRuns.length > 0 ? '  ' : ''}${linkTooLong}` }] : [])];
  if (runs.length > 0) page.addText(runsOf({ runs }, { lang }), { ...LINK_BOX, fontSize: 14 });
  if (notes) page.addNotes(xmlText(notes));
}

function addTable(page: Presentation.Slide, { rows, size, widths, heights }: FittedTable, { x, y, w }: Box, lang: string): void {
  const style = { fontSize: size, lang };
  const cells = rows.map((row, at) =>
    row.map((cell) => ({
      text: runsOf(cell, { ...style, bold: at === 0 }),
      options: at === 0 ? { ...style, fill: { color: TABLE_COLOURS.header } } : { ...style },
    })),
  );
  page.addTable(cells, { x, y, w, colW: [...widths], rowH: [...heights], valign: 'middle', border: { pt: 1, color: TABLE_COLOURS.line } });
}

/** Each item states its own number, so that a list that continues on another slide keeps its numbers. */
function bulletOf(marker: Paragraph['marker']): NonNullable<Presentation.TextPropsOptions['bullet']> {
  if (typeof marker === 'number') return { type: 'number', numberStartAt: marker };
  // The library indents only a paragraph that has a bullet, so a further paragraph of an item gets a space as its bullet.
  return marker === undefined ? true : { characterCode: (marker || '\u00a0').charCodeAt(0).toString(16).padStart(4, '0') };
}

/** The library begins a new paragraph after each run that ends a line. */
function runsOf({ runs, level, marker }: Paragraph, style: Presentation.TextPropsOptions): Presentation.TextProps[] {
  const isTypedOut = typeof marker === 'number' && !(marker >= 1 && marker <= HIGHEST_NUMBER);
  const all: readonly Run[] = isTypedOut ? [{ text: `${marker}. ` }, ...runs] : runs.length > 0 ? runs : [{ text: '' }];
  return all.map((run, at) => ({
    text: xmlText(run.text),
    options: {
      ...style,
      ...(run.isBold && { bold: true }),
      ...(run.isItalic && { italic: true }),
      ...(run.isCode && { fontFace: CODE_FONT }),
      breakLine: at === all.length - 1,
      ...(at === 0 && level !== undefined && { bullet: bulletOf(isTypedOut ? '' : marker), indentLevel: Math.min(level, DEEPEST_LEVEL) }),
      ...(run.address !== undefined && !isTooLong(run) && { hyperlink: { url: run.address.toWellFormed() } }),
    },
  }));
}
