/** Chooses the layout and the type sizes of a slide, and continues on further slides what does not fit. */
import { type FittedTable, fitTable } from './fit-table.ts';
import { fits, halvesOf, pagesOf, sum } from './fit-text.ts';
import { type Block, type Box, LAYOUTS, type Layout, type Paragraph, plain, type Slide, type Table, textOf } from './slide.ts';

/** Type sizes in points, the preferred one first. */
const TITLE_SIZES = [28, 24, 20, 16, 12];
const LECTURE_TITLE_SIZES = [40, 32, ...TITLE_SIZES];
const BODY_SIZES = [20, 18, 16];
const CONTENTS_SIZES = [18, 16, 14, 12];
const SMALLEST_BODY = Math.min(...BODY_SIZES);
/** The inches between a table and the text below it, which also allow for rows that are taller than estimated. */
const TABLE_GAP = 0.25;

export interface FittedSlide extends Pick<Slide, 'title' | 'picture' | 'link' | 'notes'> {
  readonly layout: keyof typeof LAYOUTS;
  readonly titleSize: number;
  readonly body: readonly Paragraph[];
  readonly bodySize: number;
  readonly table?: FittedTable;
  /** The text below the table. */
  readonly below?: { readonly paragraphs: readonly Paragraph[]; readonly size: number; readonly box: Box };
  readonly contents?: { readonly columns: readonly (readonly Paragraph[])[]; readonly size: number };
}

type Page = Omit<FittedSlide, 'title' | 'titleSize' | 'link' | 'notes'>;

type Group = Table | Paragraph[];

const isTable = (block: Block): block is Table => 'rows' in block;

const sizeFor = (paragraphs: readonly Paragraph[], box: Box): number | undefined => BODY_SIZES.find((size) => fits(paragraphs, box, size));

export function fitSlide(slide: Slide): readonly FittedSlide[] {
  const { title, link, notes } = slide;
  const pages = slide.contents === undefined ? pagesFor(slide) : titlePages(slide, slide.contents);
  return pages.map((page, at) => {
    const sizes = page.layout === 'Title' ? LECTURE_TITLE_SIZES : TITLE_SIZES;
    const titleSize = sizes.find((size) => fits([plain(title)], LAYOUTS[page.layout].title, size)) ?? Math.min(...sizes);
    return { ...page, title, titleSize, link, ...(at === 0 && notes && { notes }) };
  });
}

/** The text and the list of parts each follow on slides of their own if they do not fit under the title. */
function titlePages(slide: Slide, titles: readonly string[]): readonly Page[] {
  const { body: bodyBox, contents: box } = LAYOUTS.Title;
  const paragraphs = slide.blocks.filter((block): block is Paragraph => !isTable(block));
  const bodySize = paragraphs.length === slide.blocks.length && slide.picture === undefined ? sizeFor(paragraphs, bodyBox) : undefined;
  const lines = titles.map(plain);
  const columnsOf = (count: number): readonly (readonly Paragraph[])[] =>
    pagesOf(lines, ({ length }) => length <= Math.ceil(lines.length / count));
  const contents = CONTENTS_SIZES.flatMap((size) => [1, 2, 3].map((count) => ({ size, columns: columnsOf(count) }))).find(
    ({ size, columns }) => columns.every((column) => fits(column, { w: box.w / columns.length, h: box.h }, size)),
  );
  return [
    { layout: 'Title', body: bodySize === undefined ? [] : paragraphs, bodySize: bodySize ?? SMALLEST_BODY, ...(contents && { contents }) },
    ...(bodySize === undefined ? pagesFor(slide) : []),
    ...(contents === undefined ? textPages(lines, undefined) : []),
  ];
}

/** A table without a caption takes a short text before it as one. A caption that is too long becomes text. */
function withCaptions(blocks: readonly Block[]): readonly Group[] {
  const groups: Group[] = [];
  const isShort = (paragraph: Paragraph): boolean => sizeFor([paragraph], LAYOUTS.Table.body) !== undefined;
  const add = (paragraph: Paragraph): void => {
    const last = groups.at(-1);
    if (Array.isArray(last)) last.push(paragraph);
    else groups.push([paragraph]);
  };
  for (const block of blocks) {
    if (!isTable(block)) add(block);
    else if (block.caption !== undefined && isShort(block.caption)) groups.push(block);
    else {
      if (block.caption !== undefined) add(block.caption);
      const last = groups.at(-1);
      const [only, ...others] = Array.isArray(last) ? last : [];
      const caption = only !== undefined && others.length === 0 && isShort(only) ? only : undefined;
      if (caption !== undefined) groups.pop();
      groups.push({ ...block, caption });
    }
  }
  return groups;
}

function tablePages(table: Table, layout: 'Table' | 'Table and picture'): readonly Page[] {
  const body = table.caption === undefined ? [] : [table.caption];
  const bodySize = sizeFor(body, LAYOUTS[layout].body) ?? SMALLEST_BODY;
  return fitTable(table, LAYOUTS[layout].table).map((fitted) => ({ layout, body, bodySize, table: fitted }));
}

/** Returns undefined if the page has no table, or no room for the text below it. */
function withTextBelow(page: Page | undefined, paragraphs: readonly Paragraph[]): Page | undefined {
  const { table: room }: Layout = LAYOUTS[page?.layout ?? 'Text'];
  if (page?.table === undefined || room === undefined) return undefined;
  if (paragraphs.length === 0) return page;
  const used = sum(page.table.heights) + TABLE_GAP;
  const box = { ...room, y: room.y + used, h: room.h - used };
  const size = sizeFor(paragraphs, box);
  return size === undefined ? undefined : { ...page, below: { paragraphs, size, box } };
}

/** Returns one page with a table, the text after it and the picture, if those are all and fit together. */
function tableWithPicture([table, text = [], ...more]: readonly Group[], picture: Slide['picture']): Page | undefined {
  if (picture === undefined || table === undefined || Array.isArray(table) || !Array.isArray(text) || more.length > 0) return undefined;
  const [page, ...others] = tablePages(table, 'Table and picture');
  const isRoomy =
    page !== undefined && fits(page.body, LAYOUTS['Table and picture'].body, page.bodySize) && (page.table?.size ?? 0) >= SMALLEST_BODY;
  return isRoomy && others.length === 0 ? withTextBelow({ ...page, picture }, text) : undefined;
}

/** The blocks keep their order. A text stays below the table before it if it fits, and the picture goes with the last text, its caption. */
function pagesFor({ blocks, picture }: Slide): readonly Page[] {
  const groups = withCaptions(blocks);
  const together = tableWithPicture(groups, picture);
  if (together !== undefined) return [together];
  const needsLastText = groups.length === 0 || (picture !== undefined && !Array.isArray(groups.at(-1)));
  const all = needsLastText ? [...groups, []] : groups;
  const pages: Page[] = [];
  for (const group of all) {
    const own = group === all.at(-1) ? picture : undefined;
    const joined = Array.isArray(group) && own === undefined ? withTextBelow(pages.at(-1), group) : undefined;
    if (joined !== undefined) pages.splice(-1, 1, joined);
    else pages.push(...(Array.isArray(group) ? textPages(group, own) : tablePages(group, 'Table')));
  }
  return pages;
}

/** The preferred layout comes first. */
function layoutsFor(picture: Slide['picture']): readonly Page['layout'][] {
  if (picture === undefined) return ['Text'];
  if (picture.isPlot) return ['Plot', 'Scene'];
  if (picture.isSchematic) return ['Text and schematic'];
  return picture.isWide ? ['Scene', 'Scene with more text', 'Text and picture'] : ['Scene', 'Text and picture'];
}

function textPages(paragraphs: readonly Paragraph[], picture: Slide['picture']): readonly Page[] {
  const layouts = layoutsFor(picture);
  for (const layout of layouts) {
    const bodySize = sizeFor(paragraphs, LAYOUTS[layout].body);
    if (bodySize !== undefined) return [{ layout, body: paragraphs, bodySize, picture }];
  }
  const layout = layouts.at(-1) ?? 'Text';
  const isWithinPage = (page: readonly Paragraph[]): boolean => fits(page, LAYOUTS[layout].body, SMALLEST_BODY);
  const split = (paragraph: Paragraph): readonly Paragraph[] =>
    isWithinPage([paragraph]) || textOf(paragraph).length < 3 ? [paragraph] : halvesOf(paragraph).flatMap(split);
  return pagesOf(paragraphs.flatMap(split), isWithinPage).map((body) => ({ layout, body, bodySize: SMALLEST_BODY, picture }));
}
