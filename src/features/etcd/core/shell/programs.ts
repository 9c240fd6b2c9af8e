/** The other programs that people type beside etcdctl, as far as that needs them. Those that work on text are in text-tools.ts. */
import { Random } from '#raft';
import { type Bytes, bytesOf, bytesOfText } from '../bytes.ts';
import { type Task, waitFor } from '../server/task.ts';
import { curl } from './http/curl.ts';
import { readLines } from './lines.ts';
import { optionsOf } from './options.ts';
import { escaped, TEXT_TOOLS } from './text-tools.ts';
import type { Process, Program } from './world.ts';

/** Bytes that dd gives at most. */
const MOST_BYTES = 16_777_216;

export const PROGRAMS: ReadonlyMap<string, Program> = new Map<string, Program>([
  [':', exit(0)],
  ['true', exit(0)],
  ['false', exit(1)],
  ['[', test],
  ['curl', curl],
  ['dd', dd],
  ['echo', echo],
  ['env', environment],
  ['printf', printf],
  ['seq', seq],
  ['sleep', sleep],
  ['test', test],
  ['xargs', xargs],
  ...TEXT_TOOLS,
  ['head', head],
]);

const LINES: ReadonlyMap<string, Program> = new Map(TEXT_TOOLS);

/** `head -n N`; `head -c N` also of the files that have no end. */
function* head(process: Process): Task<number> {
  const { given, rest } = optionsOf(process.args, { flags: '0123456789', valued: 'nc', long: { lines: 'n', bytes: 'c' } });
  const count = Number(given.get('c'));
  const [file] = rest;
  if (!given.has('c')) return yield* (LINES.get('head') ?? exit(0))(process);
  const isEndless = file === '/dev/zero' || file === '/dev/urandom';
  if (!Number.isSafeInteger(count) || count < 0 || (isEndless && count > MOST_BYTES)) {
    process.stderr.writeLine(bytesOfText(`head: invalid number of bytes: ‘${given.get('c') ?? ''}’`));
    return 1;
  }
  const content = isEndless ? endless(file, count, process.world.now) : (yield* process.stdin.readAll()).slice(0, count);
  process.stdout.write(content);
  return 0;
}

function endless(file: string, bytes: number, seed: number): Bytes {
  return file === '/dev/zero' ? '\0'.repeat(bytes) : noise(bytes, seed);
}

function exit(code: number): Program {
  return function* () {
    yield;
    return code;
  };
}

const COMPARISONS: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '-eq': (a, b) => a === b,
  '-ne': (a, b) => a !== b,
  '-lt': (a, b) => a < b,
  '-le': (a, b) => a <= b,
  '-gt': (a, b) => a > b,
  '-ge': (a, b) => a >= b,
};

/** `[ WORD ]`, `[ -z WORD ]`, `[ A = B ]`, `[ 1 -lt 2 ]`, each with a `!` in front or without. */
function* test({ args, line, stderr }: Process): Task<number> {
  yield;
  const words = args.at(-1) === ']' ? args.slice(0, -1) : args;
  const isDenied = words[0] === '!' && words.length > 1;
  const [a = '', operator = '', b = ''] = isDenied ? words.slice(1) : words;
  const compare = COMPARISONS[operator];
  const wrong = compare === undefined ? undefined : [a, b].find((each) => !/^-?\d+$/.test(each));
  if (wrong !== undefined) {
    stderr.writeLine(`sh: ${line}: [: Illegal number: ${bytesOfText(wrong)}`);
    return 2;
  }
  return holds(a, operator, b, compare) === isDenied ? 1 : 0;
}

function holds(a: string, operator: string, b: string, compare: ((a: number, b: number) => boolean) | undefined): boolean {
  if (compare !== undefined) return compare(Number(a), Number(b));
  if (operator === '=' || operator === '==') return a === b;
  if (operator === '!=') return a !== b;
  if (a === '-z') return operator === '';
  return a === '-n' ? operator !== '' : a !== '';
}

/** As dash has it: what stands behind a backslash has its meaning without -e too. */
function* echo({ args, stdout }: Process): Task<number> {
  yield;
  const isOpen = args[0] === '-n';
  stdout.write(bytesOfText(escaped((isOpen ? args.slice(1) : args).join(' '))) + (isOpen ? '' : '\n'));
  return 0;
}

/** `env`: what a program is given, as that of `etcdctl watch` or `lock`. */
function* environment({ env, stdout }: Process): Task<number> {
  yield;
  for (const [name, value] of env) stdout.writeLine(bytesOfText(`${name}=${value}`));
  return 0;
}

/** Characters that a word can be widened to. */
const WIDEST = 1_000;

/** `printf FORMAT WORD…` with %s, %d and %x; the format is used again as long as there are words. */
function* printf({ args: [format = '', ...words], stdout, budget }: Process): Task<number> {
  yield;
  const pattern = /%(0?)(\d*)([sdx%])/g;
  const wanted = [...format.matchAll(pattern)].filter(([, , , kind]) => kind !== '%').length;
  let next = 0;
  do {
    budget.spendWork(format.length);
    const text = escaped(format).replace(pattern, (_, zero: string, width: string, kind: string) => {
      if (kind === '%') return '%';
      const word = words[next++] ?? '';
      const shown = kind === 's' ? word : Number(word).toString(kind === 'x' ? 16 : 10);
      budget.spendWork(Math.min(Number(width), WIDEST) / 8);
      return shown.padStart(Math.min(Number(width), WIDEST), zero === '' ? ' ' : '0');
    });
    stdout.write(bytesOfText(text));
  } while (wanted > 0 && next < words.length);
  return 0;
}

/** `xargs COMMAND`: its words come from standard input; with `-n N` so many a time, with `-I NAME` a line in the place of that. */
function* xargs(process: Process): Task<number> {
  const { args, run, env, budget } = process;
  const { given, rest } = optionsOf(args, { flags: 'r', valued: 'nI', stopsAtOperand: true });
  const lines = (yield* readLines(process)).lines.filter((line) => line.trim() !== '');
  const place = given.get('I');
  const command = rest.length === 0 ? ['echo'] : rest;
  for (const line of lines) budget.spendWork(line.length);
  const words = lines.flatMap((line) => line.trim().split(/\s+/));
  const count = Math.max(1, Number(given.get('n') ?? words.length) || 1);
  const runs = place === undefined ? Math.max(given.has('r') ? 0 : 1, Math.ceil(words.length / count)) : lines.length;
  const fill = (word: string, line: string) => {
    const pieces = place === undefined ? [word] : word.split(place);
    budget.spendWork(pieces.length);
    budget.spendBytes(word.length + (pieces.length - 1) * line.length);
    return pieces.join(line);
  };
  let exit = 0;
  for (let i = 0; i < runs; i++) {
    const added = place === undefined ? words.slice(i * count, (i + 1) * count) : [];
    if ((yield* run(command.map((word) => fill(word, lines[i] ?? '')).concat(added), env)) !== 0) exit = 123;
  }
  return exit;
}

/** `dd if=/dev/urandom bs=1024 count=1024`, or /dev/zero. */
function* dd({ args, stdout, stderr, world }: Process): Task<number> {
  yield;
  const option = (name: string) => args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
  const [size, count] = [Number(option('bs') ?? 512), Number(option('count') ?? 1)];
  const bytes = size * count;
  if (!Number.isSafeInteger(bytes) || bytes < 0 || bytes > MOST_BYTES) {
    stderr.writeLine('dd: bs and count must be whole numbers, and give 16 MiB at most');
    return 1;
  }
  stdout.write(endless(option('if') ?? '/dev/urandom', bytes, world.now));
  stderr.write(`${count}+0 records in\n${count}+0 records out\n${bytes} bytes copied\n`);
  return 0;
}

function noise(bytes: number, seed: number): Bytes {
  const random = new Random(seed);
  const words = Uint32Array.from({ length: Math.ceil(bytes / 4) }, () => random.next());
  return bytesOf(new Uint8Array(words.buffer)).slice(0, bytes);
}

/** `seq LAST`, `seq FIRST LAST`. */
function* seq({ args, stdout }: Process): Task<number> {
  yield;
  const [first, last] = args.length > 1 ? args.map(Number) : [1, Number(args[0])];
  for (let i = first ?? 1, count = 0; i <= (last ?? 0) && count < 10_000; i++, count++) stdout.writeLine(String(i));
  return 0;
}

function* sleep({ args, world }: Process): Task<number> {
  const end = world.now + Number(args[0] ?? 0) * 1_000;
  yield* waitFor(() => world.now >= end || undefined);
  return 0;
}
