/** `test` and `[`, with one condition and an optional `!`. */
import { bytesOfText } from '../bytes.ts';
import type { Task } from '../server/task.ts';
import { UsageError } from './options.ts';
import type { Process } from './world.ts';

const COMPARISONS: ReadonlyMap<string, (a: bigint, b: bigint) => boolean> = new Map([
  ['-eq', (a: bigint, b: bigint) => a === b],
  ['-ne', (a, b) => a !== b],
  ['-lt', (a, b) => a < b],
  ['-le', (a, b) => a <= b],
  ['-gt', (a, b) => a > b],
  ['-ge', (a, b) => a >= b],
]);

export function* bracket(process: Process): Task<number> {
  if (process.args.at(-1) !== ']') throw new UsageError('missing ]');
  return yield* test({ ...process, args: process.args.slice(0, -1) });
}

export function* test(process: Process): Task<number> {
  yield;
  const { args, line, stderr } = process;
  const isNegated = args[0] === '!' && args.length > 1;
  const words = isNegated ? args.slice(1) : args;
  const [a = '', operator = '', b = ''] = words;
  const compare = words.length === 3 ? COMPARISONS.get(operator) : undefined;
  const wrong = compare && [a, b].find((each) => !/^\s*[-+]?\d{1,19}\s*$/.test(each));
  if (wrong !== undefined) {
    stderr.writeLine(`sh: ${line}: [: Illegal number: ${bytesOfText(wrong)}`);
    return 2;
  }
  return (compare?.(BigInt(a), BigInt(b)) ?? holds(words, process)) === isNegated ? 1 : 0;
}

function holds(words: readonly string[], process: Process): boolean {
  const [first = '', second = '', third = ''] = words;
  if (words.length <= 1) return first !== '';
  if (words.length === 3 && ['=', '==', '!='].includes(second)) return (first === third) !== (second === '!=');
  if (words.length === 2 && ['-z', '-n'].includes(first)) return (second === '') === (first === '-z');
  if (words.length === 2 && ['-e', '-f', '-d'].includes(first)) {
    const kind = process.world.host?.files.kindOf(second);
    return first === '-e' ? kind !== undefined : kind === (first === '-f' ? 'file' : 'directory');
  }
  const operator = words.find((word) => word === '-a' || word === '-o') ?? (words.length === 2 ? first : second);
  throw new UsageError(
    /^-[a-zA-Z]+$/.test(operator) && !COMPARISONS.has(operator)
      ? `operator ${operator} is not supported here`
      : `${operator}: unexpected operator`,
  );
}
