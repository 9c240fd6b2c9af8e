/** Writes slides as a PowerPoint file. This is the only module that uses pptxgenjs, which is poorly kept, and it repairs that library's output. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import Presentation from 'pptxgenjs';
import { type Box, type FittedSlide, fitSlide, LAYOUTS, LINK_BOX, PARAGRAPH_SPACE, type Slide, TITLE_BOX } from './slide.ts';

/** PowerPoint does not follow a longer address, and is reported to call the file damaged. */
export const LONGEST_LINK = 2_000;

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
  readonly toPng: (address: string) => Promise<Png>;
  readonly onProgress: (done: number, total: number) => void;
  readonly signal: AbortSignal;
}

/** XML cannot hold control characters or lone surrogates. */
const xmlText = (text: string): string => text.toWellFormed().replace(/[^\P{Cc}\n\t]|[\ufffe\uffff]/gu, ' ');

export async function writePptx(slides: readonly Slide[], options: WriteOptions): Promise<Uint8Array<ArrayBuffer>> {
  const { title, language, toPng, onProgress, signal } = options;
  const deck = Object.assign(new Presentation(), { layout: 'LAYOUT_WIDE', title: xmlText(title), author: '', company: '', subject: '' });
  const placeholder = (type: 'title' | 'body', box: Box) => ({
    placeholder: { options: { name: type, type, ...box, align: 'left' as const, valign: 'top' as const }, text: '' },
  });
  for (const [name, { body }] of Object.entries(LAYOUTS)) {
    deck.defineSlideMaster({ title: name, objects: [placeholder('title', TITLE_BOX), placeholder('body', body)] });
  }
  const fitted = slides.flatMap(fitSlide);
  for (const [position, slide] of fitted.entries()) {
    onProgress(position, fitted.length);
    const png = slide.picture && (await toPng(slide.picture.address));
    signal.throwIfAborted();
    fill(deck.addSlide({ masterName: slide.layout }), slide, png, language);
  }
  const written = await deck.write({ outputType: 'uint8array' });
  signal.throwIfAborted();
  return withoutMissingParts(written as Uint8Array);
}

function fill(page: Presentation.Slide, slide: FittedSlide, png: Png | undefined, lang: string): void {
  const { title, titleSize, paragraphs, bodySize, picture, link, notes } = slide;
  page.addText(xmlText(title), { placeholder: 'title', fontSize: titleSize, bold: true, lang });
  const style = { breakLine: true, fontSize: bodySize, paraSpaceAfter: PARAGRAPH_SPACE, lang };
  const runs = paragraphs.map(({ text, level }) => ({
    text: xmlText(text),
    options: level === undefined ? { ...style } : { ...style, bullet: true, indentLevel: level },
  }));
  page.addText(runs.length > 0 ? runs : ' ', { placeholder: 'body' });
  const layout = LAYOUTS[slide.layout];
  if (png !== undefined && 'picture' in layout) {
    const { x, y, w, h } = layout.picture;
    const scale = Math.min(w / png.width, h / png.height);
    const altText = xmlText(picture?.description ?? '').replace(/\s+/g, ' ');
    page.addImage({ data: png.data, x: x + (w - scale * png.width) / 2, y, w: scale * png.width, h: scale * png.height, altText });
  }
  if (link !== undefined && link.address.length <= LONGEST_LINK) {
    page.addText([{ text: link.label, options: { hyperlink: { url: link.address }, lang } }], { ...LINK_BOX, fontSize: 14 });
  }
  if (notes) page.addNotes(xmlText(notes));
}

/** The library declares one slide master for each slide, but writes only the first. PowerPoint is reported to refuse such a file. */
function withoutMissingParts(written: Uint8Array): Uint8Array<ArrayBuffer> {
  const parts = Object.fromEntries(Object.entries(unzipSync(written)).filter(([name]) => !name.endsWith('/')));
  const { '[Content_Types].xml': declared = new Uint8Array(), ...others } = parts;
  const types = strFromU8(declared).replace(/<Override PartName="\/([^"]+)"[^>]*>/g, (entry, name: string) => (name in parts ? entry : ''));
  // A PNG is compressed already.
  const entries = Object.entries(others).map(([name, bytes]) => [name, [bytes, { level: name.endsWith('.png') ? 0 : 6 }]]);
  return zipSync({ '[Content_Types].xml': strToU8(types), ...Object.fromEntries(entries) }) as Uint8Array<ArrayBuffer>;
}
