/** grep on standard input, with the common options of GNU grep. */
import { bytesOfText } from '../bytes.ts';
import type { Task } from '../server/task.ts';
import { Expression, extended, literal } from './expression.ts';
import { readLines } from './lines.ts';
import { type OptionSpec, type Options, optionsOf, refuseFiles, UsageError } from './options.ts';
import type { Process } from './world.ts';

const OPTIONS: OptionSpec = {
  // -a, -h and -s change nothing on standard input.
  flags: 'EFPcinoqvwxahs',
  valued: 'eABCm',
  long: { color: '', 'line-buffered': '', count: 'c', 'ignore-case': 'i', 'invert-match': 'v', 'only-matching': 'o', quiet: 'q' },
};

export function* grep(process: Process, isExtended: boolean): Task<number> {
  const { args, stdout, budget } = process;
  const { given, expressions, rest } = optionsOf(args, OPTIONS);
  const patterns = expressions.length > 0 ? expressions : rest.slice(0, 1);
  if (patterns.length === 0) throw new UsageError('a pattern is missing');
  refuseFiles(rest.slice(expressions.length > 0 ? 0 : 1));
  const isPerl = given.has('P');
  const convert = given.has('F') ? literal : isExtended || isPerl || given.has('E') ? String : extended;
  const whole = given.has('x') ? 'line' : given.has('w') ? 'word' : undefined;
  const source = patterns
    .flatMap((pattern) => pattern.split('\n'))
    .map((pattern) => convert(pattern))
    .join('|');
  const expression = new Expression(source, budget, { ignoresCase: given.has('i'), isPerl, whole });
  const context = countOf(given, 'C') ?? 0;
  const [before, after, limit] = [countOf(given, 'B') ?? context, countOf(given, 'A') ?? context, countOf(given, 'm')];
  const { lines } = yield* readLines(process);
  const selected = new Set(lines.flatMap((line, i) => (expression.isIn(line) === given.has('v') ? [] : [i])).slice(0, limit));
  const exit = selected.size > 0 ? 0 : 1;
  if (given.has('c') && !given.has('q')) stdout.writeLine(String(selected.size));
  if (given.has('c') || given.has('q')) return exit;
  const print = (i: number) => {
    const line = lines[i] as string;
    const prefix = given.has('n') ? `${i + 1}${selected.has(i) ? ':' : '-'}` : '';
    const texts = given.has('o') ? expression.all(selected.has(i) ? line : '') : [line];
    for (const text of texts) stdout.writeLine(bytesOfText(prefix + text));
  };
  const hasContext = [...'ABC'].some((letter) => given.has(letter));
  let next = 0;
  for (const i of selected) {
    if (hasContext && next > 0 && i - before > next) stdout.writeLine('--');
    for (next = Math.max(next, i - before); next <= i + after && next < lines.length; next++) print(next);
  }
  return exit;
}

function countOf(given: Options['given'], letter: string): number | undefined {
  const value = given.get(letter);
  if (value !== undefined && !/^\d+$/.test(value)) throw new UsageError(`option -${letter} needs a number, not "${value}"`);
  return value === undefined ? undefined : Number(value);
}
