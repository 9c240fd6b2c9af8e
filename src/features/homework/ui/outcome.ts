/** Applies the lecturer's choices and the class list to the finished marks. */
import type { ClassList, Confirmation, Entry, FilledList, ListProblem, Received, Worksheet } from '../core/index.ts';
import { ClassListError, classListFor, fillList, Gradebook, hasAssignments, titledColumn } from '../core/index.ts';
import { legacyListText } from './legacy-list.ts';
import type { GradingChoices } from './stored-grading.ts';

export interface Outcome {
  readonly book: Gradebook;
  /** The sources of the files that may be the class list, and of the one in use. */
  readonly tables: readonly string[];
  readonly table: string | undefined;
  readonly list?: ClassList | undefined;
  /** The chosen column, or the one that is named after the assignment. */
  readonly column?: string | undefined;
  readonly filled?: FilledList;
  readonly problem?: ListProblem;
}

export function outcomeOf(
  sheet: Worksheet,
  received: readonly Received[],
  entries: readonly Entry[],
  choices: GradingChoices,
  remembered: readonly Confirmation[] = [],
): Outcome {
  const candidates = received.filter(({ table }) => table !== undefined);
  const used = candidates.findLast(({ source }) => source === (choices.list ?? source));
  const files = { tables: candidates.map(({ source }) => source), table: used?.source };
  const submitted = entries.filter((_, at) => received[at] !== used);
  const decisions = { ...choices, remembered };
  let list: ClassList | undefined;
  try {
    const file = used?.table !== undefined && used.isLegacyTable ? legacyListText(used.table) : used?.table;
    list = classListFor(entries, file, choices);
    const book = new Gradebook(sheet, submitted, decisions, list);
    if (list === undefined) return { ...files, book };
    const column = choices.column ?? (list.system === 'moodle' ? undefined : titledColumn(list, sheet.assignment.title));
    if (column === undefined && hasAssignments(list)) return { ...files, book, list, problem: { code: 'choose-column' } };
    return { ...files, book, list, column, filled: fillList(list, book, { ...choices, column }) };
  } catch (error) {
    if (!(error instanceof ClassListError)) throw error;
    return { ...files, book: new Gradebook(sheet, submitted, decisions, list), list, column: choices.column, problem: error.problem };
  }
}
