/** The grades as a table for a spreadsheet. */
import { BYTE_ORDER_MARK, csvRow } from '#view/export';
import type { Gradebook } from '../core/index.ts';
import type { HomeworkWords } from '../text/index.ts';
import { noteText } from './sentences.ts';

/** Text that a spreadsheet reads back unchanged. It would turn 007, 1E5, 3-4, MAR1, TRUE and 12 digits into something else. */
const PLAIN_NUMBER = /^[1-9]\d{0,10}$/;
const CONVERTED =
  /^(?:[\d\s.,:/%$€£()-]+(?:e[+-]?\d+|\s?[ap]m?)?|true|false|\d*[\s/-]*(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\s/,-]*\d+|\d+[\s/-]*(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*)$/i;

export function asText(text: string): string {
  return CONVERTED.test(text) && !PLAIN_NUMBER.test(text) ? `'${text}` : text;
}

/**
 * One row per student, 1 or 0 per question and an empty cell for no answer. `base`: the page's address, for links to solutions.
 * The last column, `note`, exists only if there is something to check.
 */
export function gradesCsv(book: Gradebook, base: string, words: HomeworkWords): string {
  const { results, maximum, notes } = book;
  const { tasks } = book.sheet;
  const names = results.map((result) => result.name || book.nameOf(result));
  const challenges = tasks.flatMap(({ type, key }, index) => (type === 'challenge' ? [{ key, index }] : []));
  const header = [
    'student',
    'name',
    'score',
    'maximum',
    ...tasks.map(({ key }) => `Q${key}`),
    ...challenges.map(({ key }) => `Q${key} solution`),
    'file',
    ...(notes.length === 0 ? [] : ['note']),
  ];
  const noteCell = (at: number): string => notes.flatMap((note) => (note.result === results[at] ? noteText(words, note) : [])).join(' ');
  const rows = results.map(({ student, score, marks, source }, at) => [
    asText(student),
    asText(names[at] ?? ''),
    score,
    maximum,
    ...marks.map(({ verdict }) => ({ right: 1, wrong: 0, unanswered: '' })[verdict]),
    ...challenges.map(({ index }) => marks[index]?.fragment?.replace(/^/, () => base)),
    source,
    ...(notes.length === 0 ? [] : [noteCell(at)]),
  ]);
  return `${BYTE_ORDER_MARK}${[header, ...rows].map(csvRow).join('\r\n')}\r\n`;
}
