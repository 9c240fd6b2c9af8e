/** Converts the lists and tables of word processors and spreadsheets into a slide's markup. This happens once, at the paste. */
import Papa from 'papaparse';
import { FENCE, TABBED_ITEM } from './slide-blocks.ts';

type Lines = readonly string[];

interface Block {
  readonly markup: Lines;
  /** The number of pasted lines that the markup replaces. */
  readonly lineCount: number;
}

const INDENT = '   ';
const TAB_BEFORE_COMMENT = /(?<=\S *)\t+(?=\/\/|\/\*|(?:#|--|▷) )/;

function leading(lines: Lines, test: (line: string) => boolean): Lines {
  const end = lines.findIndex((line) => !test(line));
  return end < 0 ? lines : lines.slice(0, end);
}

/** Equal for the counters of one level. `i.` is a letter after `h.`, and otherwise a Roman numeral. */
function styleOf(counter: string, previousLetter: string): string {
  const letters = /[a-z]+/i.exec(counter)?.[0] ?? '';
  const isNextLetter = letters.length === 1 && letters.charCodeAt(0) === previousLetter.charCodeAt(0) + 1;
  const isRoman = /^[ivx]+$/i.test(letters) && !isNextLetter;
  return counter
    .replace(/[a-z]+/, isRoman ? 'i' : 'a')
    .replace(/[A-Z]+/, isRoman ? 'I' : 'A')
    .replace(/\d+/g, '1')
    .replace(/\p{sc=Han}+/u, '#')
    .replace(/\p{No}/u, '①');
}

/** Each new style of marker begins a deeper level. A counter that the markup lacks is kept as text after a bullet. */
function list(lines: Lines): Lines | undefined {
  const items = leading(lines, (line) => TABBED_ITEM.test(line));
  if (items.length === 0) return undefined;
  const levels: string[] = [];
  let previousLetter = '';
  return items.map((line) => {
    const { indent, bullet, counter = '', text } = TABBED_ITEM.exec(line)?.groups ?? {};
    // Ticks, crosses and signs carry a meaning, and share a level.
    const isSign = /[-–+✓-✘☐-☒✅❌]/.test(bullet ?? '');
    const style = indent + (isSign ? '-' : (bullet ?? styleOf(counter, previousLetter)));
    if (/a/i.test(style)) previousLetter = counter.replace(/[^a-z]/gi, '');
    if (!levels.includes(style)) levels.push(style);
    levels.length = levels.indexOf(style) + 1;
    const label = isSign ? `${bullet}`.replace('–', '-') : counter;
    const marker = /^(?:\d+[.)]|[-+])$/.test(label) ? label : `- ${label}`.trim();
    return `${INDENT.repeat(levels.length - 1)}${marker} ${text}`;
  });
}

/** With their tabs, these lines would be shown as a table. */
function commentedCode(lines: Lines): Lines | undefined {
  const code = leading(lines, (line) => TAB_BEFORE_COMMENT.test(line));
  return code.length < 2 ? undefined : code.map((line) => line.replace(TAB_BEFORE_COMMENT, '  '));
}

/**
 * The row that begins at line `start`. Spreadsheets quote a cell that holds a line break, which becomes a space because a slide's cell
 * has one line. Other quotation marks are the author's text.
 */
function rowAt(lines: Lines, start: number): { readonly cells: readonly string[]; readonly lineCount: number } {
  const line = lines[start] ?? '';
  const unquoted = { cells: line.split('\t'), lineCount: 1 };
  if (!unquoted.cells.some((cell) => cell.startsWith('"'))) return unquoted;
  const { data, errors } = Papa.parse(lines.slice(start).join('\n'), { delimiter: '\t', newline: '\n', preview: 1 });
  const [cells = []] = data;
  const lineCount = cells.join('').split('\n').length;
  if (errors.length > 0 || lineCount === 1) return unquoted;
  return { cells: cells.map((cell) => cell.replace(/\s*[\n\t]\s*/g, ' ')), lineCount };
}

/** Converts the rows at the start of `lines` that have equally many cells. */
function table(lines: Lines): Block | undefined {
  const width = rowAt(lines, 0).cells.length;
  const rows: string[] = [];
  let end = 0;
  while (width > 1 && end < lines.length) {
    const { cells, lineCount } = rowAt(lines, end);
    if (cells.length !== width) break;
    rows.push(cells.join('\t'));
    end += lineCount;
  }
  if (rows.length < 2 || !rows.some((row) => /\S *\t+ *\S/.test(row))) return undefined;
  if (rows.slice(1).every((row) => TAB_BEFORE_COMMENT.test(row))) return undefined;
  const markup = rows.map((row) => `| ${row.replaceAll('|', '\\|').replaceAll('\t', ' | ')} |`);
  return { markup: markup.toSpliced(1, 0, `|${' --- |'.repeat(width)}`), lineCount: end };
}

/** Converts the list, code or table at the start of `lines`. */
function blockOf(lines: Lines): Block | undefined {
  const markup = lines[0]?.includes('\t') ? (list(lines) ?? commentedCode(lines)) : undefined;
  return markup === undefined ? table(lines) : { markup, lineCount: markup.length };
}

/** Returns the text to insert between `before` and `after`, or undefined if there is nothing to convert. Fenced code stays as it is. */
export function convertPasted(pasted: string, before: string, after: string): string | undefined {
  const lines = pasted.split(/\r\n|[\r\n\u2029]/);
  const converted: string[] = [];
  let isInCode = before.split('\n').filter((line) => FENCE.test(line)).length % 2 === 1;
  for (let at = 0; at < lines.length;) {
    const line = lines[at] ?? '';
    if (FENCE.test(line)) isInCode = !isInCode;
    const block = isInCode ? undefined : blockOf(lines.slice(at));
    converted.push(...(block?.markup ?? [line]));
    at += block?.lineCount ?? 1;
  }
  if (converted.every((line, at) => line === lines[at])) return undefined;
  // A list or a table needs lines of its own.
  const opening = converted[0] !== lines[0] && /[^\n]$/.test(before) ? '\n' : '';
  const closing = converted.at(-1) !== lines.at(-1) && /^[^\n]/.test(after) ? '\n' : '';
  return opening + converted.join('\n') + closing;
}
