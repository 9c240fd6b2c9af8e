/**
 * Reads a file that a person has written, and adds a valid replacement to every error in a step.
 * This is separate from the reader, so that opening a link or a built-in scenario does not load it.
 */

import { NEW_CLUSTER, SENT_TYPES } from '#sim';
import { messageNameOf } from '../condition/message-names.ts';
import { EXPRESSION_WORDS } from '../condition/names.ts';
import { earlierDefaultsHint } from '../file/diagnosis/earlier-defaults.ts';
import { labelName } from '../file/logs-block.ts';
import { omittedLines } from '../file/omitted-options.ts';
import type { Advice, FileProblem } from '../file/problem.ts';
import { decodeUtf8, FILE_LIMIT, type Origin, type ReadScenarioFile, readScenarioFile, readStepLines } from '../file/read.ts';
import { type Line, lineOf } from '../file/source-line.ts';
import { ONLY_PREFIX } from '../file/variant-steps.ts';
import { StepContext } from './context.ts';
import { ACTION_EXAMPLES, COMMAND_EXAMPLES, CONDITION_EXAMPLES } from './examples.ts';
import { exampleFor } from './fallback.ts';
import { Guesser } from './guess.ts';
import { changeLines, type Guess } from './guesses.ts';
import { ADVICE_EN, type AdviceWords, type Note } from './text/en.ts';
import { ADVICE_ZH } from './text/zh.ts';

const LISTS: Readonly<Record<keyof AdviceWords['lists'], readonly string[]>> = {
  commands: [
    ...(['put', 'restart', 'isolate', 'partition', 'campaign', 'drop'] as const).map((verb) => COMMAND_EXAMPLES[verb]),
    ACTION_EXAMPLES.wait,
    ACTION_EXAMPLES.expect,
  ],
  conditions: (['value', 'node', 'established', 'committed', 'agreed', 'safe'] as const).map((word) => CONDITION_EXAMPLES[word]),
  types: SENT_TYPES.map(messageNameOf).filter((name) => !name.endsWith(' reply')),
  fields: EXPRESSION_WORDS.fields,
};

/** Returns the file or its problems, and never throws. Bytes, such as a Buffer, are read as UTF-8. */
export function readWithAdvice(content: string | Uint8Array, origin: Origin = 'stored'): ReadScenarioFile {
  const read = readScenarioFile(content, origin);
  if (read.ok) return read;
  const source = typeof content === 'string' ? content : decodeUtf8(content);
  if (source === undefined || source.length > FILE_LIMIT) return read;
  const advice = origin === 'loose' ? earlierDefaultsAdvice(source) : undefined;
  return { ok: false, problems: advice ? read.problems.map((problem) => ({ ...problem, advice })) : withAdvice(source, read.problems) };
}

/** Reads a file that its author runs now, and never throws. Bytes, such as a Buffer, are read as UTF-8. */
export function readLooseFile(content: string | Uint8Array): ReadScenarioFile {
  return readWithAdvice(content, 'loose');
}

/** A file with problems can still be read as a stored text if it only needs the earlier defaults. */
function earlierDefaultsAdvice(source: string): Advice | undefined {
  const stored = readScenarioFile(source, 'stored');
  const omission = stored.ok ? stored.file.unstated : undefined;
  return omission && { lines: omittedLines(omission, 'earlier'), isExample: true, text: earlierDefaultsHint(omission) };
}

function withAdvice(source: string, problems: readonly FileProblem[]): readonly FileProblem[] {
  const typed = source.split(/\r\n|\r|\n/);
  const steps = readStepLines(source);
  const context = contextOf(typed, steps);
  const advised = new Map<FileProblem, readonly FileProblem[]>();
  const lastLine = problems.at(-1)?.line ?? 0;
  for (const { number, text } of steps.filter((step) => step.number <= lastLine)) {
    const problem = problems.find(({ line }) => line === number);
    context.typed = typed[number - 1] ?? '';
    const advice = problem && adviceFor(text, problem, context);
    if (problem && advice) advised.set(problem, [{ ...problem, advice }]);
    // A name is missing only because its definition has an error, which has been reported.
    else if (problem && advised.size > 0 && context.names.has(problem.found) && isAboutName(problem)) advised.set(problem, []);
    for (const line of advice?.lines ?? [text]) context.follow(line);
  }
  const stepNumbers = new Set(steps.map(({ number }) => number));
  return problems.flatMap(
    (problem) => advised.get(problem) ?? (stepNumbers.has(problem.line) ? problem : misplacedStep(problem, typed, context)),
  );
}

function isAboutName({ code }: FileProblem): boolean {
  return code === 'unknown-name' || code === 'unknown-word' || code === 'condition';
}

/** The sections `cluster` and `logs` tell how many nodes there are, and what their labels are. */
function contextOf(typed: readonly string[], steps: readonly Line[]): StepContext {
  const stepNumbers = new Set(steps.map(({ number }) => number));
  const head = typed.filter((_, index) => !stepNumbers.has(index + 1)).join('\n');
  const sections = head.match(/^(?:cluster|logs):.*(?:\n(?:[ \t#].*|$))*/gm);
  const read = readScenarioFile(sections === null ? head : ['scenario: head', ...sections].join('\n'));
  if (!read.ok) return new StepContext(head, []);
  const { given = [], voters, learners } = read.file.cluster;
  const labels = given.flatMap(({ label }) => (label === undefined ? [] : labelName(label)));
  return new StepContext(head, labels, voters + learners);
}

/** Returns undefined if the step itself is valid, as when a question lacks its choices. Such errors have their own remedies. */
function adviceFor(line: string, problem: FileProblem, context: StepContext): Advice | undefined {
  const [only = ''] = ONLY_PREFIX.exec(line) ?? [];
  const text = line.slice(only.length);
  if (text.startsWith('only') || context.problemIn([text]) === undefined) return undefined;
  const guess = new Guesser(context).step(text);
  const inVariant = changeLines(guess ?? exampleFor(text, problem, context), (lines) => lines.map((each) => only + each));
  return adviceOf(inVariant, guess === undefined);
}

/** The start of a row of given logs, such as "2:" or "2 (b):". */
const LOG_ROW = /^\d+\s*(?:\([^)]*\))?\s*:/;

/** Recognizes an option, a log or a valid step that is not indented, or a step that stands in another section. */
function misplacedStep(problem: FileProblem, typed: readonly string[], context: StepContext): FileProblem {
  if (!['expected', 'unknown-key', 'unknown-option'].includes(problem.code)) return problem;
  const { text } = lineOf(typed[problem.line - 1] ?? '', problem.line);
  if (problem.code === 'unknown-key' && Object.hasOwn(NEW_CLUSTER, problem.found)) return { ...problem, code: 'misplaced-option' };
  if (LOG_ROW.test(text) && typed.some((line) => line.startsWith('logs:'))) return { ...problem, code: 'misplaced-log' };
  if (text === '' || context.problemIn([text]) !== undefined) return problem;
  context.follow(text);
  return { line: problem.line, column: 1, code: 'misplaced-step', found: '' };
}

function adviceOf({ lines, meaning, other, notes = [] }: Guess, isExample: boolean): Advice {
  const write = (words: AdviceWords): string =>
    [
      isExample ? words.example(lines) : words.guess(lines),
      ...(meaning === undefined ? [] : [words.meanings[meaning]]),
      ...(other === undefined ? [] : [words.otherGuess(other.lines), words.meanings[other.meaning]]),
      ...notes.map((note) => noteText(words, note)),
    ].join(words.separator);
  return { lines, ...(other && { otherLines: other.lines }), isExample, text: { en: write(ADVICE_EN), zh: write(ADVICE_ZH) } };
}

function noteText(words: AdviceWords, note: Note): string {
  const hasList = (each: Note): each is keyof typeof LISTS => Object.hasOwn(LISTS, each);
  return hasList(note) ? words.lists[note](words.list(LISTS[note])) : words.notes[note];
}
