/** `flotilla grade`: replays students' results against an assignment. */
import { existsSync, readFileSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { Assignment, Received } from '#features/homework/core/index.ts';
import { BrokenLessonError, Gradebook, isResult, receivedIn, receivedInText, worksheetOf } from '#features/homework/core/index.ts';
import { HOMEWORK_WORDS } from '#features/homework/text/index.ts';
import { gradesCsv, problemText, rejectionText, taskTitle } from '#features/homework/view/index.ts';
import { INPUT_WORDS, InputError, openInput } from '#input';
import { sourcesOfPaths } from '#input/node';
import { fetchProgram } from '#programs';
import { plainOf } from '#scenario';
import { CommandError, type CommandSpec, JSON_OPTION, messageOf, runCommand, UsageError } from './command.ts';
import type { Subcommand } from './main.ts';
import type { Terminal } from './terminal.ts';

/** Where `flotilla serve` shows the page. */
const LOCAL_PAGE = 'http://127.0.0.1:8090/';

const GRADE = {
  name: 'grade',
  summary: "Grades students' results by replaying them against an assignment.",
  forms: ['[options] ASSIGNMENT RESULTS…'],
  options: {
    csv: { type: 'string', value: 'FILE', about: 'also writes the table for a spreadsheet; with -, prints it and nothing else' },
    page: {
      type: 'string',
      value: 'URL',
      about: `the page that links to solutions open (default: that of an assignment link, or ${LOCAL_PAGE})`,
    },
    json: JSON_OPTION,
  },
  details: (
    program,
  ) => `Each argument is a file or a link. RESULTS can also be folders, archives, text files with links, or - for standard input.
Damaged, duplicate and foreign results are listed and do not stop the rest.
--csv never replaces an input, an assignment or a result, and writes no file if nothing was graded.
Example: ${program} --csv grades.csv week-3-assignment.json submissions.zip`,
  exitCodes: { 0: 'at least one result was graded', 1: 'no result was graded, or the CSV file cannot be written' },
} as const satisfies CommandSpec;

export const COMMAND: Subcommand = { spec: GRADE, run: (args, terminal) => gradeCommand(args, terminal) };

const { homework: WORDS } = HOMEWORK_WORDS.en;
/** The beginning of a file that `--csv` wrote. */
const TABLE_START = /^\ufeff?student,name,score,maximum,/;
const BAR_WIDTH = 20;
const SYMBOLS = { right: '✓', wrong: '✗', unanswered: '-' } as const;

export function gradeCommand(args: readonly string[], terminal: Terminal): Promise<number> {
  return runCommand(GRADE, args, terminal, async ({ values: { csv, page, json }, positionals: [first, ...results] }) => {
    if (first === undefined || results.length === 0) throw new UsageError('An assignment and at least one result are needed.');
    if (json && csv === '-') throw new UsageError('--json cannot be combined with --csv -.');
    if (page !== undefined && !URL.canParse(page))
      throw new UsageError(`--page ${page}: a full address is needed, such as https://example.org/lab/.`);
    const base = (page ?? /^https?:\S+/.exec(first)?.[0] ?? LOCAL_PAGE).replace(/#.*/, '');
    const csvFile = csv === '-' ? undefined : csv;
    if (csvFile !== undefined) await checkReplaceable(csvFile, [first, ...results]);
    const book = new Gradebook(await worksheetFrom(await assignmentAt(first)));
    let done = 0;
    for (const [at, argument] of results.entries()) {
      for await (const received of receivedAt(argument, `link ${at + 1}`)) {
        terminal.progress?.(`Grading result ${++done}`);
        await book.add(received);
      }
    }
    terminal.progress?.('');
    if (json) terminal.say(JSON.stringify(summaryOf(book, base), null, 1));
    else if (csv !== '-') for (const line of reportOf(book, base)) terminal.say(plainOf(line, ' '));
    else {
      terminal.say(gradesCsv(book, base).replace(/\n$/, ''));
      for (const line of rejectedLines(book)) terminal.complain(plainOf(line, ' '));
    }
    if (csvFile !== undefined) writeCsv(csvFile, book, base);
    return book.results.length > 0 ? 0 : 1;
  });
}

/** `linkName` names an argument that is a link, which is too long to print. */
async function* receivedAt(argument: string, linkName: string): AsyncGenerator<Received> {
  if (argument.includes('homework=') && !existsSync(argument)) return yield* receivedInText(linkName, argument);
  try {
    yield* receivedIn(await openInput(await sourcesOfPaths([argument])));
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    yield { source: argument, ok: false, unreadable: error.problem };
  }
}

async function assignmentAt(argument: string): Promise<Assignment> {
  const found: Received[] = [];
  for await (const received of receivedAt(argument, 'The link')) found.push(received);
  const [only] = found;
  if (only === undefined || found.length > 1) throw new UsageError('The first argument must be one assignment.');
  if ('unreadable' in only) throw new UsageError(INPUT_WORDS.en.problem(only.unreadable));
  if (!only.ok) throw new UsageError(WORDS.cannotOpen(only.source, problemText(WORDS, only.problem)));
  if (isResult(only.document)) throw new UsageError(`${only.source} is a result. The assignment comes first.`);
  return only.document;
}

async function worksheetFrom(assignment: Assignment): ReturnType<typeof worksheetOf> {
  try {
    return await worksheetOf(assignment, 'en', fetchProgram);
  } catch (error) {
    throw error instanceof BrokenLessonError ? new UsageError(error.message) : error;
  }
}

/** Throws if the file at `path` holds an assignment or a result, even a damaged one, or is an input other than an earlier table. */
async function checkReplaceable(path: string, inputs: readonly string[]): Promise<void> {
  if (!existsSync(path) || !statSync(path).isFile() || statSync(path).size === 0) return;
  const refusal = (reason: string) =>
    new UsageError(`--csv ${path}: this file ${reason} and is not replaced. Name another file after --csv.`);
  for await (const received of receivedAt(path, path)) {
    if ('unreadable' in received) throw refusal('cannot be checked for results');
    if (received.ok) throw refusal(isResult(received.document) ? 'holds a result' : 'holds an assignment');
    if (received.problem.code !== 'not-homework') throw refusal('may hold a damaged assignment or result');
  }
  if (inputs.some((input) => isWithin(path, input)) && !TABLE_START.test(readFileSync(path, 'utf8'))) throw refusal('is one of the inputs');
}

/** Returns true if `input` is the file at `path` under any name, or a folder that contains it. */
function isWithin(path: string, input: string): boolean {
  if (!existsSync(input)) return false;
  const [file, other] = [statSync(path, { bigint: true }), statSync(input, { bigint: true })];
  if (other.isDirectory()) return realpathSync(path).startsWith(join(realpathSync(input), sep));
  return file.dev === other.dev && file.ino === other.ino;
}

function writeCsv(path: string, book: Gradebook, base: string): void {
  if (book.results.length === 0) throw new CommandError(`${path} is not written, because no result was graded.`);
  try {
    writeFileSync(path, gradesCsv(book, base));
  } catch (error) {
    throw new CommandError(`${path} cannot be written: ${messageOf(error)}`);
  }
}

function summaryOf(book: Gradebook, base: string): object {
  const { assignment, tasks } = book.sheet;
  return {
    title: assignment.title,
    maximum: tasks.length,
    questions: tasks.map((task) => ({ key: task.key, type: task.type, title: taskTitle(WORDS, task), answers: book.answersTo(task) })),
    results: book.results.map(({ marks, ...result }) => ({
      ...result,
      marks: marks.map(({ fragment, ...mark }, at) => ({ key: tasks[at]?.key, ...mark, ...(fragment && { link: base + fragment }) })),
    })),
    rejected: book.rejected.map((rejection) => ({
      source: rejection.source,
      kind: rejection.kind,
      reason: rejectionText('en', rejection),
    })),
  };
}

function rejectedLines({ rejected }: Gradebook): readonly string[] {
  return rejected.map((rejection) => `  ${rejection.kind}: ${rejection.source}: ${rejectionText('en', rejection)}`);
}

function reportOf(book: Gradebook, base: string): readonly string[] {
  const { results, rejected } = book;
  const { tasks, assignment } = book.sheet;
  const rows = [
    ['Student', 'Score', ...tasks.map(({ key }) => key), 'Name'],
    ...results.map(({ student, name, score, claimed, marks }) => [
      student,
      `${score}/${tasks.length}`,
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
      return `    ${bar} ${`${count}`.padStart(4)}  ${SYMBOLS[verdict]} ${answer || WORDS.grade.verdicts[verdict]}`;
    }),
  ]);
  const solutions = results.flatMap(({ student, marks }) =>
    tasks.flatMap(({ type, key }, at) =>
      type === 'challenge' && marks[at]?.fragment ? [`  ${student} ${key} ${base}${marks[at].fragment}`] : [],
    ),
  );
  const part = (title: string, lines: readonly string[]): readonly string[] => (lines.length === 0 ? [] : [title, ...lines, '']);
  return [
    ...(results.length === 0 ? [] : [...part(assignment.title || WORDS.untitled, table), ...part(WORDS.grade.chart, chart)]),
    ...part('Solutions', solutions),
    ...part(WORDS.grade.rejected, rejectedLines(book)),
    WORDS.grade.summary(results.length, rejected.length),
  ];
}
