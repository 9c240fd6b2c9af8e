/** Splits a slide's text into paragraphs, code, lists and tables. Unlike a Markdown parser, it keeps typed numbers, signs and indentation. */

interface ListItem {
  /** The bullet or the number, as typed. */
  readonly marker: string;
  readonly blocks: readonly Block[];
}

export interface Table {
  readonly type: 'table';
  /** The first row is the header. */
  readonly rows: readonly (readonly string[])[];
  readonly alignments: readonly ('center' | 'right' | undefined)[];
}

export interface List {
  readonly type: 'list';
  readonly isNumbered: boolean;
  readonly items: readonly ListItem[];
}

export type Block = { readonly type: 'paragraph' | 'code'; readonly text: string } | List | Table;

/** A block, and the index of the line after it. */
type Parsed = readonly [block: Block, end: number];
type Lines = readonly string[];

/** Word pastes its bullets as letters or private-use characters of symbol fonts, each followed by a tab. */
const ITEM = /^\s*((?:[-+*]|\d{1,9}[.)])(?=[ \t])|[o§·Ø–](?=\t)|[•◦▪‣●\uf000-\uf0ff])[ \t]?/;
/** Word shows a level by its bullet, without indentation. */
const WORD_LEVELS: Readonly<Record<string, number>> = { o: 1, '◦': 1, '§': 2, '▪': 2, '\uf0a7': 2 };
const COUNTER = String.raw`(?:\d{1,9}|[a-z]|[ivx]{2,6}|\p{sc=Han}{1,3})`;
const BULLET = String.raw`[-+*o§·Ø–•‣\u25a0-\u27bf\uf000-\uf0ff]`;
/** An item as a word processor pastes it: a bullet or a counter, such as `a.`, `(1)` or `1.1`, and one tab. */
export const TABBED_ITEM: RegExp = new RegExp(
  String.raw`^(?<indent>\s*)(?:(?<bullet>${BULLET})|(?<counter>[(（]?${COUNTER}[.)）、]|\d+(?:\.\d+)+\.?|[①-⑳])) *\t(?<text>[^\t]*)$`,
  'iu',
);
export const FENCE: RegExp = /^\s*(`{3,}|~{3,})[^`]*$/;
const TAB_WIDTH = 4;

const isBlank = (line: string): boolean => line.trim() === '';
const markerOf = (line: string): string | undefined => ITEM.exec(line)?.[1];
const isNumber = (marker: string): boolean => /\d/.test(marker);
const expandTabs = (line: string): string => line.replace(/^[ \t]+/, (space) => space.replaceAll('\t', ' '.repeat(TAB_WIDTH)));
const indentOf = (line: string): number => expandTabs(line).search(/\S|$/);
const outdent = (line: string, width: number): string => expandTabs(line).slice(Math.min(width, indentOf(line)));
const depthOf = (line: string): number => indentOf(line) + 2 * (WORD_LEVELS[markerOf(line) ?? ''] ?? 0);

/** Returns the index of the first line after `start` that does not continue its block. */
function endOf(lines: Lines, start: number, continues: (line: string, at: number) => boolean): number {
  let end = start + 1;
  while (end < lines.length && continues(lines[end] as string, end)) end += 1;
  return end;
}

export function parseBlocks(lines: Lines): readonly Block[] {
  const blocks: Block[] = [];
  for (let at = endOf(lines, -1, isBlank); at < lines.length;) {
    const [block, end] = fencedCode(lines, at) ?? list(lines, at) ?? table(lines, at) ?? indentedCode(lines, at) ?? paragraph(lines, at);
    blocks.push(block);
    at = endOf(lines, end - 1, isBlank);
  }
  return blocks;
}

function continuesParagraph(lines: Lines, at: number): boolean {
  const line = lines[at] ?? '';
  return !isBlank(line) && !ITEM.test(line) && !FENCE.test(line) && table(lines, at) === undefined;
}

function paragraph(lines: Lines, start: number): Parsed {
  const end = endOf(lines, start, (_line, at) => continuesParagraph(lines, at));
  return [{ type: 'paragraph', text: lines.slice(start, end).join('\n') }, end];
}

function code(lines: Lines, indent: number): Block {
  return {
    type: 'code',
    text: lines
      .map((line) => outdent(line, indent))
      .join('\n')
      .trimEnd(),
  };
}

function fencedCode(lines: Lines, start: number): Parsed | undefined {
  const [opening = '', fence] = FENCE.exec(lines[start] ?? '') ?? [];
  if (fence === undefined) return undefined;
  const end = endOf(lines, start, (line) => !line.trim().startsWith(fence));
  return [code(lines.slice(start + 1, end), indentOf(opening)), end + 1];
}

/** Lines that follow other indented lines are the rest of pasted pseudocode, and keep their indentation. */
function indentedCode(lines: Lines, start: number): Parsed | undefined {
  const previous = lines.slice(0, start).findLast((line) => !isBlank(line));
  if (indentOf(lines[start] ?? '') < TAB_WIDTH || indentOf(previous ?? '') > 0) return undefined;
  const end = endOf(lines, start, (line) => isBlank(line) || indentOf(line) >= TAB_WIDTH);
  return [code(lines.slice(start, end), TAB_WIDTH), end];
}

function list(lines: Lines, start: number): Parsed | undefined {
  const isNumbered = isNumber(markerOf(lines[start] ?? '') ?? '');
  const items: ListItem[] = [];
  let at = start;
  while (at < lines.length) {
    const first = lines[at] as string;
    const [prefix = '', marker] = ITEM.exec(first) ?? [];
    if (marker === undefined || isNumber(marker) !== isNumbered) break;
    const end = endOf(
      lines,
      at,
      (line, i) => isBlank(line) || depthOf(line) >= depthOf(first) + 2 || (!isBlank(lines[i - 1] ?? '') && continuesParagraph(lines, i)),
    );
    const content = [first.slice(prefix.length), ...lines.slice(at + 1, end).map((line) => outdent(line, expandTabs(prefix).length))];
    const [head, rest] = fencedCode(content, 0) ?? paragraph(content, 0);
    items.push({ marker, blocks: [head, ...parseBlocks(content.slice(rest))] });
    at = end;
  }
  return items.length === 0 ? undefined : [{ type: 'list', isNumbered, items }, at];
}

function table(lines: Lines, start: number): Parsed | undefined {
  return markdownTable(lines, start) ?? tabbedTable(lines, start);
}

function cellsOf(line: string): readonly string[] {
  const inner = line.trim().replace(/^\||(?<!\\)\|$/g, '');
  return inner.split(/(?<!\\)\|/).map((cell) => cell.trim().replaceAll('\\|', '|'));
}

function markdownTable(lines: Lines, start: number): Parsed | undefined {
  const [header = '', rule = ''] = lines.slice(start, start + 2);
  if (!header.includes('|') || !rule.includes('|') || !cellsOf(rule).every((cell) => /^:?-+:?$/.test(cell))) return undefined;
  const end = endOf(lines, start, (line) => line.includes('|'));
  const alignments = cellsOf(rule).map((cell) => (!cell.endsWith(':') ? undefined : cell.startsWith(':') ? 'center' : 'right'));
  return [{ type: 'table', rows: [header, ...lines.slice(start + 2, end)].map(cellsOf), alignments }, end];
}

/** Release 1.1.0 stored a pasted table as rows with equal numbers of tabs. */
function tabbedTable(lines: Lines, start: number): Parsed | undefined {
  const header = lines[start] ?? '';
  if (!/\S *\t+ *\S/.test(header)) return undefined;
  const end = endOf(lines, start, (line) => line.split('\t').length === header.split('\t').length);
  if (lines.slice(start, end).every((line) => TABBED_ITEM.test(line))) return undefined;
  const rows = lines.slice(start, end).map((line) => line.split('\t'));
  return rows.length < 2 ? undefined : [{ type: 'table', rows, alignments: [] }, end];
}
