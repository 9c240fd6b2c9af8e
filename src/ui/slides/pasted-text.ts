/** Converts the lists and tables of word processors and spreadsheets into a slide's markup. This happens once, at the paste. */
import { FENCE, TABBED_ITEM } from './slide-blocks.ts';

type Lines = readonly string[];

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

/** The header's line includes the rule below it. */
function table(lines: Lines): Lines | undefined {
  const width = lines[0]?.split('\t').length ?? 0;
  const rows = leading(lines, (line) => line.split('\t').length === width);
  if (rows.length < 2 || !rows.some((row) => /\S *\t+ *\S/.test(row))) return undefined;
  if (rows.slice(1).every((row) => TAB_BEFORE_COMMENT.test(row))) return undefined;
  const [header, ...body] = rows.map((row) => `| ${row.replaceAll('|', '\\|').replaceAll('\t', ' | ')} |`);
  return [`${header}\n|${' --- |'.repeat(width)}`, ...body];
}

/** Returns the text to insert between `before` and `after`, or undefined if there is nothing to convert. Fenced code stays as it is. */
export function convertPasted(pasted: string, before: string, after: string): string | undefined {
  const lines = pasted.split(/\r\n|[\r\n\u2029]/);
  const converted: string[] = [];
  let isInCode = before.split('\n').filter((line) => FENCE.test(line)).length % 2 === 1;
  while (converted.length < lines.length) {
    const rest = lines.slice(converted.length);
    const [line = ''] = rest;
    if (FENCE.test(line)) isInCode = !isInCode;
    const block = isInCode || !line.includes('\t') ? undefined : (list(rest) ?? commentedCode(rest) ?? table(rest));
    converted.push(...(block ?? [line]));
  }
  if (converted.every((line, at) => line === lines[at])) return undefined;
  // A list or a table needs lines of its own.
  const opening = converted[0] !== lines[0] && /[^\n]$/.test(before) ? '\n' : '';
  const closing = converted.at(-1) !== lines.at(-1) && /^[^\n]/.test(after) ? '\n' : '';
  return opening + converted.join('\n') + closing;
}
