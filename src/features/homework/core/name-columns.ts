/** Finds the students' names and other ids in a plain class list, and reads a list that has only those. */
import type { ClassList, ListedStudent } from './class-list.ts';
import { nameIndex } from './names.ts';
import { type Cell, range, type Table, textAt } from './table.ts';

type Row = readonly Cell[];

const ID_HEADING = /user ?name|login|mail|^(?:student|net) ?id$|学号/i;

/** All ids of a student, including those that nobody is asked to type. An email address also counts without its domain. */
export function aliasesOf({ header, idColumns }: ClassList, { row }: ListedStudent): readonly string[] {
  const ids = row.filter((_, column) => idColumns.includes(column) || ID_HEADING.test(textAt(header, column)));
  return ids.flatMap(({ text }) => [text, text.replace(/@.*/, '')]);
}

const NAME_HEADING =
  /^(?:(?:full|first|last|given|family|student|sur|vor|nach) ?)?name$|^(?:(?:pré)?nom|nombre|apellidos?|姓名|姓氏?|名字?)$/i;
/** The names of a list without headings are looked for in this many columns. */
const NAME_COLUMNS = 4;

export const nameColumnsOf = (header: Row = []): readonly number[] =>
  header.flatMap(({ text }, column) => (NAME_HEADING.test(text) ? column : []));

const PERSONAL_HEADING = /^(?:e-?mail(?: address)?|user ?name|login|(?:student|net) ?id|学号|(?:电子)?邮箱)$/i;

/** True if the heading or the cells of a column show that it holds names, email addresses or other ids. */
export function describesStudents({ header, students }: ClassList, column: number): boolean {
  const heading = textAt(header, column);
  if (NAME_HEADING.test(heading) || PERSONAL_HEADING.test(heading)) return true;
  const personal = students.filter(
    ({ row, name }) => /^\S+@\S+$/.test(textAt(row, column)) || (name !== '' && textAt(row, column) === name),
  );
  return 2 * personal.length > students.length;
}

export const nameAt = (row: Row, columns: readonly number[]): string =>
  columns
    .map((column) => textAt(row, column))
    .join(' ')
    .trim();

/** These columns describe a student's class or grade. */
const COURSE_HEADING = /^(?:section|group|class|course|team|lab|tutor(?:ial)?|marks?|grade|score|班级|小组|专业|成绩)$/i;
const REMARK_HEADING = /\b(?:remarks?|comments?|notes?|feedback|status)\b|备注|评语|说明/i;

/** For a list without a known heading for names: returns the columns that could hold them. Most students have a name of their own. */
export function possibleNameColumns(rows: readonly Row[], header: Row | undefined, idColumn: number): readonly number[] {
  const width = rows.reduce((most, row) => Math.max(most, row.length), 0);
  const hasOtherHeading = (column: number): boolean =>
    [COURSE_HEADING, REMARK_HEADING].some((heading) => heading.test(textAt(header, column)));
  const distinctTexts = (column: number): number => new Set(rows.map((row) => textAt(row, column)).filter(Boolean)).size;
  return range(0, width).filter((column) => column !== idColumn && !hasOtherHeading(column) && 2 * distinctTexts(column) >= rows.length);
}

/** Returns the first of these cells that has letters, or an empty string. */
export function guessName(row: Row, columns: readonly number[]): string {
  return columns.map((column) => textAt(row, column)).find((text) => /\p{L}/u.test(text)) ?? '';
}

/** Gives each student without an id one that the lecturer can tell apart: an email address or username, or else the name. */
export function withIds(students: readonly ListedStudent[], header: Row | undefined): readonly ListedStudent[] {
  const counts = new Map<string, number>();
  return students.map((student) => {
    if (student.id !== '') return student;
    const id = student.row.find(({ text }, column) => text !== '' && ID_HEADING.test(textAt(header, column)))?.text ?? student.name;
    const count = (counts.get(id) ?? 0) + 1;
    counts.set(id, count);
    return { ...student, id: count === 1 ? id : `${id} #${count}` };
  });
}

/** Reads a list that has none of the typed ids. Returns undefined if neither a heading nor a typed name shows a column of names. */
export function listOfNames(table: Table, rows: readonly Row[], typedNames: readonly string[]): ClassList | undefined {
  const header = rows.find((row) => row.some(({ text }) => NAME_HEADING.test(text) || /^(?:students?|学生)$/i.test(text)));
  const body = rows.slice(header === undefined ? 0 : rows.indexOf(header) + 1);
  const headed = nameColumnsOf(header);
  const guesses = [...range(1, NAME_COLUMNS).map((column) => [column - 1, column]), ...range(0, NAME_COLUMNS).map((column) => [column])];
  const hasWords = (column: number): boolean => body.some((row) => /\p{L}{2}|\p{Script=Han}/u.test(textAt(row, column)));
  const readings = (headed.length > 0 ? [headed] : guesses.filter((columns) => columns.every(hasWords))).map((columns) => {
    const students = body.map((row) => ({ row, id: '', name: nameAt(row, columns) })).filter(({ name }) => /\p{L}/u.test(name));
    const withName = nameIndex(students);
    return { columns, students, found: typedNames.filter((name) => withName(name).length > 0).length };
  });
  // Some students type only a first name, which a single column has too. So two columns are tried before one.
  const most = Math.max(...readings.map(({ found }) => found));
  // Beside a column of other ids, names that nobody typed suggest the list of another class.
  const isOnlyNames = headed.length > 0 && !header?.some(({ text }) => /\bid\b|学号/i.test(text));
  const best = readings.find(({ found }) => (found > 0 || isOnlyNames) && 2 * found >= most);
  if (best === undefined) return undefined;
  const firstScoreColumn = Math.max(...best.columns) + 1;
  return { system: 'other', table, header, students: withIds(best.students, header), idColumns: [], firstScoreColumn };
}
