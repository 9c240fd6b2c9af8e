/** Recognises an export of Canvas, Moodle, Blackboard or Brightspace, or another class list, and finds its students. */
import { studentKey } from './documents.ts';
import { guessName, listOfNames, nameAt, nameColumnsOf, possibleNameColumns, withIds } from './name-columns.ts';
import { isSameName } from './names.ts';
import { type Cell, range, readTable, type Table, type TableFile, type TableProblem, textAt } from './table.ts';

export type ListProblem =
  | TableProblem
  | { readonly code: 'no-ids' | 'no-students' | 'altered-export' | 'moodle-scale' | 'moodle-column' | 'choose-column' }
  | { readonly code: 'ambiguous-ids'; readonly columns: readonly string[] }
  | { readonly code: 'unknown-column' | 'column-exists' | 'protected-column'; readonly column: string };

export class ClassListError extends Error {
  readonly problem: ListProblem;

  constructor(problem: ListProblem) {
    super(problem.code);
    this.problem = problem;
  }
}

/** Columns are named by their heading, or by their number from 1. */
export interface ListChoices {
  /** The column with the ids that students type. */
  readonly idColumn?: string | undefined;
  /** The existing column that gets the scores; empty for a new one. */
  readonly column?: string | undefined;
  /** The value of a full score, in place of the one that the list states. */
  readonly outOf?: number | undefined;
  /** The other grades to replace, by the `cell` of their notes. */
  readonly replaced?: readonly string[] | 'all' | undefined;
}

type Row = readonly Cell[];

export interface ListedStudent {
  readonly row: Row;
  /** Canvas's user id or Moodle's participant number; in another list, the id as it is written, or else a unique form of the name. */
  readonly id: string;
  readonly name: string;
  /** Moodle's status says so, in English or Chinese. */
  readonly isLate?: boolean;
}

export interface ClassList {
  readonly system: 'canvas' | 'moodle' | 'other';
  readonly table: Table;
  /** Absent if the list has no headings. */
  readonly header: Row | undefined;
  readonly students: readonly ListedStudent[];
  /** True for a Moodle worksheet with hidden identities. Each `name` is then the participant's number. */
  readonly isAnonymous?: boolean;
  /** The columns in which typed ids are looked up; none in a list of names. */
  readonly idColumns: readonly number[];
  /** The columns before this one describe the student. */
  readonly firstScoreColumn: number;
  /** Canvas's row "Points Possible". */
  readonly points?: Row | undefined;
}

const filledCells = (row: Row): number => row.filter(({ text }) => text !== '').length;

/** Spreadsheets keep an id as text with `'007` or `="007"`, and Brightspace with `#007`. */
export const idKey = (text: string): string => studentKey(text.replace(/^'?#|^'|^="(.*)"$/, '$1'));
/** Spreadsheets drop the leading zeros of a number, and some add decimals. */
export const numberKey = (key: string): string => /^0*(\d+)(?:[.,]0+)?$/.exec(key)?.[1] ?? key;

/** Returns a function that finds the items with a typed id. Leading zeros are ignored only if no id matches exactly. */
export function idIndex<T>(items: readonly T[], idsOf: (item: T) => readonly string[]): (typed: string) => readonly T[] {
  const [exact, loose] = [new Map<string, Set<T>>(), new Map<string, Set<T>>()];
  for (const item of items) {
    for (const key of idsOf(item).map(idKey).filter(Boolean)) {
      exact.set(key, (exact.get(key) ?? new Set<T>()).add(item));
      loose.set(numberKey(key), (loose.get(numberKey(key)) ?? new Set<T>()).add(item));
    }
  }
  return (typed) => [...(exact.get(idKey(typed)) ?? loose.get(numberKey(idKey(typed))) ?? [])];
}

/** Finds a column by its heading, by its heading without what course systems append, or by its number. */
export function columnNamed(header: Row, name: string): number | undefined {
  const wanted = studentKey(name);
  const headings = header.map(({ text }) => studentKey(text));
  const candidates = [
    headings,
    headings.map((text) => text.replace(/\(\d+\)$|(?:\[[^[]*\])?\|\d+$|\[totalpts.*|pointsgrade(?:<.*)?$/, '')),
    headings.map((_, at) => `${at + 1}`),
  ];
  const matches = candidates.find((names) => names.includes(wanted)) ?? [];
  return matches.filter((each) => each === wanted).length === 1 ? matches.indexOf(wanted) : undefined;
}

export function requireColumn(header: Row, name: string): number {
  const column = columnNamed(header, name);
  if (column === undefined) throw new ClassListError({ code: 'unknown-column', column: name });
  return column;
}

/**
 * The columns of a plain list are found by `typedIds`, the ids in the results, or else by `typedNames`.
 * Throws ClassListError.
 */
export function readClassList(
  file: TableFile,
  typedIds: readonly string[],
  { idColumn }: ListChoices = {},
  typedNames: readonly string[] = [],
): ClassList {
  const table = readTable(file);
  if ('code' in table) throw new ClassListError(table);
  const exported = canvasList(table) ?? vendorList(table) ?? moodleList(table);
  if (exported === undefined) {
    const list = plainList(table, typedIds, idColumn, typedNames);
    if (isAlteredExport(list)) throw new ClassListError({ code: 'altered-export' });
    return list;
  }
  if (exported.system === 'moodle' && textAt(exported.students[0]?.row, exported.firstScoreColumn + 1).includes('\n'))
    throw new ClassListError({ code: 'moodle-scale' });
  return idColumn === undefined ? exported : { ...exported, idColumns: [requireColumn(exported.header ?? [], idColumn)] };
}

/** The rows of a Moodle worksheet, or none for another file. */
export function moodleRows(file: TableFile): readonly { readonly id: string; readonly name: string; readonly cells: readonly string[] }[] {
  const table = readTable(file);
  const students = 'code' in table ? [] : (moodleList(table)?.students ?? []);
  return students.map(({ id, name, row }) => ({ id, name, cells: row.map(({ text }) => text) }));
}

/** Follows `header?` and `check_for_non_student_row` in Canvas's lib/gradebook_importer.rb. */
function canvasList(table: Table): ClassList | undefined {
  const headings = (row: Row): string => row.map(({ text }) => text).join('|');
  const at = table.rows.findIndex((row) => /^(?:Student|LastName\|FirstName)\|ID\|(?:.*\|)?Section(?:\||$)/i.test(headings(row)));
  const header = table.rows[at];
  if (header === undefined) return undefined;
  const [id, section] = [requireColumn(header, 'ID'), header.findIndex(({ text }) => /^Section$/i.test(text))];
  const rows = table.rows.slice(at + 1);
  const students = rows
    .filter((row) => /^\d/.test(textAt(row, id)))
    .map((row) => ({
      row,
      id: numberKey(textAt(row, id)),
      name: range(0, id)
        .map((column) => textAt(row, column))
        .join(', '),
    }));
  const points = rows.find((row) => /Points Possible/i.test(textAt(row, 0)));
  // Canvas's own id is not one that students know, and a typed id could equal it by coincidence.
  return { system: 'canvas', table, header, students, idColumns: range(id + 1, section), firstScoreColumn: section + 1, points };
}

export const END_OF_LINE = /^End-of-Line Indicator$/i;

/** Recognises the course systems whose students are matched by the ids that they type. */
export function vendorOf(header: Row = []): 'blackboard' | 'brightspace' | undefined {
  const has = (pattern: RegExp): boolean => header.some(({ text }) => pattern.test(text));
  if (has(END_OF_LINE)) return 'brightspace';
  return has(/\]\s*\|\d+$|\[Total Pts:/i) || [/^Username$/i, /^Last Access$/i, /^Availability$/i].every(has) ? 'blackboard' : undefined;
}

/** A student may type any of the ids that Blackboard and Brightspace export. With translated headings, the export is read as a plain list. */
function vendorList(table: Table): ClassList | undefined {
  const header = table.rows.find(vendorOf);
  const columnsNamed = (pattern: RegExp): readonly number[] =>
    (header ?? []).flatMap(({ text }, column) => (pattern.test(text) ? column : []));
  const idColumns = columnsNamed(/^(?:Username|Student ID|Org ?Defined ?Id|Email)$/i);
  if (header === undefined || idColumns.length === 0) return undefined;
  const names = columnsNamed(/^(?:Last|First) Name$/i);
  const textsAt = (row: Row, columns: readonly number[]): readonly string[] =>
    columns.map((column) => textAt(row, column).replace(/^#/, '')).filter(Boolean);
  const students = table.rows
    .slice(table.rows.indexOf(header) + 1)
    .map((row) => ({ row, id: textsAt(row, idColumns)[0] ?? '', name: textsAt(row, names).join(', ') }))
    .filter(({ id }) => id !== '' && id !== textsAt(header, idColumns)[0]);
  return { system: 'other', table, header, students, idColumns, firstScoreColumn: 0 };
}

const PARTICIPANT = /^(\p{L}\D+?)\s*(\d+)$/u;
/** A time of day, or Moodle's dash for none. */
const TIME = /^'?-$|\d\d?\s?[:：.h时時]\s?\d\d/;
const NUMBER = /^\d+(?:[.,]\d+)?$/;

/**
 * Headings are translated, so the columns are found by their order in mod/assign/gradingtable.php: "Participant N", the student's
 * details, the status, the grade, the maximum or the scale, whether the grade can be changed, and the times of the last changes.
 */
function moodleList(table: Table): ClassList | undefined {
  const wide = table.rows.filter((row) => filledCells(row) >= 5);
  const rows = wide.filter((row) => PARTICIPANT.test(textAt(row, 0)));
  const [first] = rows;
  const header = first && wide[wide.indexOf(first) - 1];
  if (first === undefined || header === undefined) return undefined;
  if (new Set(rows.map((row) => PARTICIPANT.exec(textAt(row, 0))?.[1])).size > 1) return undefined;
  const all = (column: number, pattern: RegExp): boolean => rows.every((row) => pattern.test(textAt(row, column)));
  const maximum = range(3, header.length).findLast(
    (column) =>
      rows.every((row) => textAt(row, column) === textAt(first, column)) &&
      (all(column, /\n/) || (all(column, NUMBER) && all(column - 1, /^[\d.,-]*$/))) &&
      all(column + 1, /^\D+$/) &&
      range(column + 2, header.length).some((later) => all(later, TIME)),
  );
  if (maximum === undefined) return undefined;
  const isAnonymous = maximum === 3 || isStatusColumn(header, rows, 1);
  const students = rows.map((row) => ({
    row,
    id: PARTICIPANT.exec(textAt(row, 0))?.[2] ?? '',
    name: textAt(row, isAnonymous ? 0 : 1),
    isLate: / - .*\blate\b|迟交/.test(textAt(row, maximum - 2)),
  }));
  return { system: 'moodle', table, header, students, isAnonymous, idColumns: range(2, maximum - 2), firstScoreColumn: maximum - 1 };
}

/** With hidden identities, the status takes the place of the name. In an unknown language, most rows repeat it. */
function isStatusColumn(header: Row, rows: readonly Row[], column: number): boolean {
  if (/^(?:status|statut|stato|estado|状态|狀態)$/i.test(textAt(header, column))) return true;
  const statuses = new Set(rows.map((row) => textAt(row, column).replace(/ - .*/, '')));
  return rows.length > 2 && 2 * statuses.size <= rows.length;
}

/** Says what the name of a folder in Moodle's archive is, if the worksheet shows that it is not a person's. */
export function kindOfMoodleName({ students, firstScoreColumn, isAnonymous }: ClassList, name: string): 'hidden' | 'group' | undefined {
  const participant = PARTICIPANT.exec(textAt(students[0]?.row, 0))?.[1] ?? '';
  if (isSameName(name.replace(/\d+$/, ''), participant)) return 'hidden';
  const details = range(2, firstScoreColumn);
  if (students.some(({ row }) => textAt(row, 1) !== name && details.some((column) => textAt(row, column) === name))) return 'group';
  return isAnonymous ? 'hidden' : undefined;
}

/** An export with moved columns or a changed maximum must not pass as a plain list: its scores would not be scaled or imported. */
function isAlteredExport({ table, header = [], students, idColumns }: ClassList): boolean {
  const headings = header.map(({ text }) => text);
  const hasPoints = table.rows.some((row) => row.some(({ text }) => text === 'Points Possible'));
  if (headings.includes('ID') && headings.includes('Section') && (hasPoints || headings.includes('SIS Login ID'))) return true;
  const columns = range(0, header.length).filter((column) => !idColumns.includes(column));
  const cells = columns.map((column) => students.map(({ row }) => textAt(row, column)));
  const areParticipants = (texts: readonly string[]): boolean =>
    new Set(texts).size === texts.length &&
    texts.every((text) => PARTICIPANT.test(text) && text.replace(/\d+$/, '') === texts[0]?.replace(/\d+$/, ''));
  const areTimes = (texts: readonly string[]): boolean => texts.every((text) => TIME.test(text) && !NUMBER.test(text));
  return header.length >= 7 && cells.some(areParticipants) && cells.some(areTimes);
}

function causeOfNoMatch(table: Table, [header, ...rows]: readonly Row[]): 'no-students' | 'altered-export' | 'no-ids' {
  if (rows.length === 0) return 'no-students';
  const students = rows.map((row) => ({ row, id: '', name: '' }));
  return isAlteredExport({ system: 'other', table, header, students, idColumns: [], firstScoreColumn: 0 }) ? 'altered-export' : 'no-ids';
}

const SUMMARY_LABEL = /^(?:(?:grand |class )?(?:totals?|sum|average|mean|median)|合计|总计|平均[分值]?)[:：]?$/i;

/** True for a row of totals or averages, which has such a label and no other words. */
function isSummary(row: Row): boolean {
  const words = row.filter(({ text }) => /\p{L}/u.test(text));
  return words.length === 1 && SUMMARY_LABEL.test(textAt(words, 0)) && row.find(({ text }) => text !== '') === words[0];
}

function plainList(table: Table, typedIds: readonly string[], chosen: string | undefined, typedNames: readonly string[]): ClassList {
  const rows = table.rows.filter((row) => filledCells(row) > 0);
  const width = rows.reduce((most, row) => Math.max(most, row.length), 0);
  const typed = [...new Set(typedIds.map(studentKey))];
  const matches = range(0, width).map((column) => {
    const find = idIndex(rows, (row) => [textAt(row, column)]);
    return typed.map((id) => find(id)[0]);
  });
  const counts = matches.map((found) => found.filter(Boolean).length);
  const best = counts.indexOf(Math.max(...counts));
  const matched = matches[best]?.filter((row) => row !== undefined) ?? [];
  if (matched.length === 0) {
    const code = causeOfNoMatch(table, rows);
    const byName = code === 'no-ids' && chosen === undefined ? listOfNames(table, rows, typedNames) : undefined;
    if (byName === undefined) throw new ClassListError({ code });
    return byName;
  }
  // Title rows have fewer cells than a student's row.
  const cells = Math.max(...matched.map(filledCells));
  const firstMatch = rows.findIndex((row) => matched.includes(row));
  const shape = (row: Row): string => idKey(textAt(row, best)).replace(/\d+/g, '0');
  const isHeading = (row: Row): boolean =>
    textAt(row, best) !== '' && !(/0/.test(shape(row)) && matched.some((each) => shape(each) === shape(row)));
  const above = rows.slice(0, firstMatch).filter(isHeading);
  const header = above.find((row) => filledCells(row) >= cells) ?? above.find((row) => filledCells(row) > 1);
  const rivals = range(0, width).filter(
    (column) => 2 * (counts[column] ?? 0) >= matched.length && matches[column]?.some((row, at) => row && row !== matches[best]?.[at]),
  );
  if (chosen === undefined && rivals.length > 0) {
    const columns = [best, ...rivals].sort((a, b) => a - b).map((column) => textAt(header, column) || `${column + 1}`);
    throw new ClassListError({ code: 'ambiguous-ids', columns });
  }
  const id = chosen === undefined ? best : requireColumn(header ?? matched[0] ?? [], chosen);
  if (counts[id] === 0) throw new ClassListError({ code: 'no-ids' });
  const names = nameColumnsOf(header);
  const hasGuessedNames = names.length === 0;
  const body = rows
    .slice(header === undefined ? 0 : rows.indexOf(header) + 1)
    .filter((row) => matched.includes(row) || !isSummary(row))
    .filter((row) => (textAt(row, id) === '' ? nameAt(row, names) !== '' : textAt(row, id) !== textAt(header, id)));
  const guesses = hasGuessedNames ? possibleNameColumns(body, header, id) : [];
  const students = body.map((row) => ({ row, id: textAt(row, id), name: hasGuessedNames ? guessName(row, guesses) : nameAt(row, names) }));
  return { system: 'other', table, header, students: withIds(students, header), idColumns: [id], firstScoreColumn: 0 };
}
