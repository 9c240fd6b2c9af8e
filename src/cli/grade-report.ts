/** The output of `flotilla grade`: the report and its JSON form. */
import type { ClassList, FilledList, Gradebook, Note, Rejection } from '#features/homework/core/index.ts';
import { HOMEWORK_WORDS } from '#features/homework/text/index.ts';
import {
  answerLabel,
  changedQuestionLines,
  filledLines,
  isAboutQuestion,
  noteText,
  rejectionText,
  shownName,
  taskTitle,
} from '#features/homework/view/index.ts';
import { heldCsv, heldPairs, type UnusedLine } from './grade-confirm.ts';

export interface Grading {
  readonly book: Gradebook;
  /** Present with `--confirm`. */
  readonly unusedLines?: readonly UnusedLine[] | undefined;
  /** The class list with its scores. */
  readonly returned?: FilledList & { readonly list: ClassList };
}

const { homework: WORDS } = HOMEWORK_WORDS.en;
const BAR_WIDTH = 20;
const CONFIRM = 'To confirm: save these lines in a file, check or fill in each row, and pass the file to --confirm';
const SYMBOLS = { right: '✓', wrong: '✗', unanswered: '-' } as const;

export function summaryOf({ book, returned, unusedLines }: Grading, base: string): object {
  const { assignment, tasks } = book.sheet;
  const kept = new Set(returned?.differences.flatMap(({ isReplaced, result }) => (isReplaced ? [] : result)));
  return {
    title: assignment.title,
    maximum: book.maximum,
    questions: tasks.map((task) => ({
      key: task.key,
      type: task.type,
      title: taskTitle(WORDS, task),
      points: task.points,
      answers: book.answersTo(task),
    })),
    results: book.results.map(({ marks, ...result }) => ({
      ...result,
      marks: marks.map(({ fragment, ...mark }, at) => ({ key: tasks[at]?.key, ...mark, ...(fragment && { link: base + fragment }) })),
    })),
    rejected: book.rejected.map((rejection) => ({
      source: rejection.source,
      kind: rejection.kind,
      reason: rejectionText('en', rejection),
    })),
    dropped: book.dropped,
    assignmentFiles: book.assignmentFiles,
    notes: [...book.notes, ...(returned?.differences ?? [])].map((note) => ({
      student: note.result.student,
      source: note.result.source,
      kind: note.kind,
      text: noteText(WORDS, note),
      ...(note.kind === 'different-grade' && { existing: note.existing, computed: note.computed, replaced: note.isReplaced }),
    })),
    ...(returned && {
      held: heldPairs(book, returned.list),
      unusedLines,
      gradebook: {
        system: returned.list.system,
        column: returned.column,
        outOf: returned.outOf,
        filled: [...book.listed].filter(([, result]) => !kept.has(result)).map(([{ id, name }, { score }]) => ({ id, name, score })),
        unconfirmed: returned.unconfirmed,
        missing: book.missing,
        warnings: returned.warnings.map((warning) => WORDS.classList.warnings[warning]),
      },
    }),
  };
}

const part = (title: string, lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : [title, ...lines, '']);

const labelOf = (rejection: Rejection): string =>
  rejection.kind === 'damaged' && ['not-homework', 'worksheet'].includes(rejection.problem.code) ? 'no result' : rejection.kind;

function optionHints({ differences, warnings }: FilledList): readonly string[] {
  return [
    differences.some(({ isReplaced }) => !isReplaced) && 'Use --replace to replace different grades.',
    warnings.includes('second-assignment') && 'Use --column to choose a column.',
    warnings.includes('no-maximum') && 'Use --out-of to scale the scores.',
  ].filter((hint) => hint !== false);
}

/** Everything but the scores. */
export function remarksOf({ book, returned, unusedLines = [] }: Grading): readonly string[] {
  const { grade, notes, classList } = WORDS;
  const noteLine = (note: Note): string =>
    `  ${notes.who(shownName(WORDS, book, note.result), book.idOf(note.result))}: ${noteText(WORDS, note)}`;
  const carried = book.results.filter(({ changed }) => changed !== undefined).length;
  return [
    ...part(
      grade.rejected,
      book.rejected.map((each) => `  ${labelOf(each)}: ${each.source}: ${rejectionText('en', each)}`),
    ),
    ...part(notes.title, [
      ...book.corrections.flatMap(({ key, earlierText, text, isSame }) =>
        isSame ? [] : `  ${notes.correction(key, earlierText, text)} If so, use --same ${key}.`,
      ),
      ...changedQuestionLines(WORDS, book).map((line) => `  ${line}`),
      ...[...book.notes.filter((note) => !isAboutQuestion(note)), ...(returned?.differences ?? [])].map(noteLine),
    ]),
    ...part(
      classList.missing,
      book.missing.map(({ id, name, reason }) => `  ${notes.who(name, id)}: ${classList[reason]}`),
    ),
    ...part(
      'Lines of --confirm that were not used',
      unusedLines.map(({ line, reason }) => `  Line ${line}, ${reason}`),
    ),
    ...part(CONFIRM, returned && book.held.length > 0 ? heldCsv(heldPairs(book, returned.list)) : []),
    ...book.assignmentFiles.map(grade.assignmentFile),
    ...(book.dropped.length === 0 ? [] : [grade.dropped(book.dropped)]),
    ...(carried === 0 ? [] : [grade.fromVersions(carried)]),
    ...(returned === undefined ? [] : [...filledLines(WORDS, returned.list, returned), ...optionHints(returned)]),
  ];
}

export function reportOf(grading: Grading, base: string): readonly string[] {
  const { book } = grading;
  const { results, rejected } = book;
  const { tasks, assignment } = book.sheet;
  const named = results.map((result) => ({ ...result, name: shownName(WORDS, book, result) }));
  const rows = [
    ['Student', 'Score', ...tasks.map(({ key }) => key), 'Name'],
    ...named.map(({ student, name, score, claimed, marks }) => [
      student,
      `${score}/${book.maximum}`,
      ...marks.map(({ verdict }) => SYMBOLS[verdict]),
      claimed === undefined ? name : `${name} (${WORDS.grade.claimed(claimed)})`.trim(),
    ]),
  ];
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  const table = rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
  const chart = tasks.flatMap((task) => [
    `  ${task.key} ${taskTitle(WORDS, task)}`,
    ...book.answersTo(task).map(({ answer, verdict, count }) => {
      const bar = '█'.repeat(Math.round((BAR_WIDTH * count) / results.length)).padEnd(BAR_WIDTH);
      return `    ${bar} ${`${count}`.padStart(4)}  ${SYMBOLS[verdict]} ${answerLabel(WORDS, task, answer) || WORDS.grade.verdicts[verdict]}`;
    }),
  ]);
  const solutions = results.flatMap(({ student, marks }) =>
    tasks.flatMap(({ type, key }, at) =>
      type === 'challenge' && marks[at]?.fragment ? [`  ${student} ${key} ${base}${marks[at].fragment}`] : [],
    ),
  );
  return [
    ...(results.length === 0 ? [] : [...part(assignment.title || WORDS.untitled, table), ...part(WORDS.grade.chart, chart)]),
    ...part('Solutions', solutions),
    ...remarksOf(grading),
    WORDS.grade.summary(results.length, rejected.length),
  ];
}
