/** The other programs that people type beside etcdctl, as far as that needs them. Those that work on text are in text-tools.ts. */
import { latin1Text } from '#common';
import { Random } from '#raft';
import { type Bytes, bytesOfText } from '../bytes.ts';
import { type Task, waitFor } from '../server/task.ts';
import { bracket, test } from './condition.ts';
import { curl } from './http/curl.ts';
import { jq } from './jq.ts';
import { readLines } from './lines.ts';
import { optionsOf, refuseFiles, UsageError } from './options.ts';
import { escaped, TEXT_TOOLS } from './text-tools.ts';
import type { Process, Program } from './world.ts';

/** Bytes that dd gives at most. */
const MOST_BYTES = 16_777_216;
const DEVICES = ['/dev/zero', '/dev/urandom', '/dev/random'];

export const PROGRAMS: ReadonlyMap<string, Program> = new Map<string, Program>([
  [':', exit(0)],
  ['true', exit(0)],
  ['false', exit(1)],
  ['[', bracket],
  ['curl', curl],
  ['dd', dd],
  ['echo', echo],
  ['env', environment],
  ['jq', jq],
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
  const count = sizeOf(given.get('c') ?? '');
  const [file = ''] = rest;
  if (!given.has('c')) return yield* (LINES.get('head') ?? exit(0))(process);
  const isEndless = DEVICES.includes(file);
  refuseFiles(rest.slice(isEndless ? 1 : 0));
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

/** Interprets backslash escapes with or without -e, as dash does. */
function* echo({ args, stdout }: Process): Task<number> {
  yield;
  const flags = /^-[ne]+$/.test(args[0] ?? '') ? args[0] : undefined;
  stdout.write(bytesOfText(escaped(args.slice(flags === undefined ? 0 : 1).join(' '))) + (flags?.includes('n') ? '' : '\n'));
  return 0;
}

/** `env [NAME=VALUE…] [COMMAND]`: runs the command with these variables, or prints all variables. */
function* environment({ args, env, stdout, run }: Process): Task<number> {
  yield;
  const words = [...optionsOf(args, { stopsAtOperand: true }).rest];
  const variables = new Map(env);
  while (words[0]?.includes('=')) {
    const [name = '', ...value] = (words.shift() as string).split('=');
    variables.set(name, value.join('='));
  }
  if (words.length > 0) return yield* run(words, variables);
  for (const [name, value] of variables) stdout.writeLine(bytesOfText(`${name}=${value}`));
  return 0;
}

/** Characters that a word can be widened to. */
const WIDEST = 1_000;

/** `printf FORMAT WORD…` with %s, %d and %x; the format is used again as long as there are words. */
function* printf({ args: [format = '', ...words], stdout, budget }: Process): Task<number> {
  yield;
  const pattern = /%([-0]?)(\d*)(.?)/gs;
  const directives = [...format.matchAll(pattern)];
  const unknown = directives.find(([, , width, kind = '']) => !/[sdx%]/.test(kind) || Number(width) > WIDEST);
  if (unknown !== undefined) throw new UsageError(`${unknown[0]} is not supported here`);
  const isRepeated = directives.some(([, , , kind]) => kind !== '%');
  let next = 0;
  do {
    budget.spendWork(format.length);
    const text = escaped(format).replace(pattern, (_, flag: string, width: string, kind: string) => {
      if (kind === '%') return '%';
      const word = words[next++] ?? '';
      if (kind !== 's' && !/^([-+]?\d{1,20}|0x[\da-f]{1,16}|)$/i.test(word)) throw new UsageError(`${word}: expected a whole number`);
      const shown = kind === 's' ? word : BigInt(word).toString(kind === 'x' ? 16 : 10);
      budget.spendWork(Number(width) / 8);
      if (flag === '-') return shown.padEnd(Number(width));
      return flag === '0' && kind !== 's' ? zeroPadded(shown, Number(width)) : shown.padStart(Number(width));
    });
    stdout.write(bytesOfText(text));
  } while (isRepeated && next < words.length);
  return 0;
}

function zeroPadded(number: string, width: number): string {
  return number.startsWith('-') ? `-${number.slice(1).padStart(width - 1, '0')}` : number.padStart(width, '0');
}

/** `xargs COMMAND`: its words come from standard input; with `-n N` so many a time, with `-I NAME` a line in the place of that. */
function* xargs(process: Process): Task<number> {
  const { args, run, env, budget } = process;
  const { given, rest } = optionsOf(args, { flags: 'r', valued: 'nI', stopsAtOperand: true });
  if (!/^[1-9]\d*$/.test(given.get('n') ?? '1')) throw new UsageError('option -n needs a number from 1 on');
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

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  k: 1_024,
  K: 1_024,
  KiB: 1_024,
  kB: 1_000,
  KB: 1_000,
  M: 1_048_576,
  MiB: 1_048_576,
  MB: 1_000_000,
};

/** Parses a size such as `512`, `4K` or `1MB`; NaN if it is none. */
function sizeOf(text: string): number {
  const [, digits, unit = ''] = /^(\d+)([kKM]i?B?)?$/.exec(text) ?? [];
  return Number(digits) * (UNITS[unit] ?? Number.NaN);
}

/** `dd if=/dev/urandom bs=1K count=1024`, or /dev/zero. */
function* dd({ args, stdout, stderr, world }: Process): Task<number> {
  yield;
  const unknown = args.find((arg) => !/^(if=|bs=|count=|status=none$|iflag=fullblock$)/.test(arg));
  if (unknown !== undefined) throw new UsageError(`operand ${unknown.replace(/^(?!status|iflag)(\w+=).*/s, '$1')} is not supported here`);
  const option = (name: string) => args.findLast((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
  const [file = '', countText] = [option('if'), option('count')];
  if (!DEVICES.includes(file) || countText === undefined) throw new UsageError('needs count= and if=/dev/zero or if=/dev/urandom here');
  const count = sizeOf(countText);
  const bytes = sizeOf(option('bs') ?? '512') * count;
  if (!(bytes <= MOST_BYTES)) {
    stderr.writeLine('dd: bs and count must be whole numbers, and give 16 MiB at most');
    return 1;
  }
  stdout.write(endless(file, bytes, world.now));
  if (option('status') === undefined) stderr.write(`${count}+0 records in\n${count}+0 records out\n${bytes} bytes copied\n`);
  return 0;
}

function noise(bytes: number, seed: number): Bytes {
  const random = new Random(seed);
  const words = Uint32Array.from({ length: Math.ceil(bytes / 4) }, () => random.next());
  return latin1Text(new Uint8Array(words.buffer)).slice(0, bytes);
}

/** `seq [-w] [-s SEPARATOR] [FIRST [INCREMENT]] LAST`. Only the line's budget limits its length. */
function* seq({ args, stdout }: Process): Task<number> {
  yield;
  const negative = args.findIndex((arg) => /^-\d/.test(arg));
  const { given, rest } = optionsOf(negative < 0 ? args : args.toSpliced(negative, 0, '--'), { flags: 'w', valued: 's' });
  if (rest.length === 0 || rest.length > 3) throw new UsageError(rest.length === 0 ? 'missing operand' : `extra operand '${rest[3]}'`);
  const wrong = rest.find((operand) => !/^[-+]?\d{1,15}$/.test(operand));
  if (wrong !== undefined) throw new UsageError(`only whole numbers of up to 15 digits are supported here, not '${wrong}'`);
  const [first = '', last = ''] = [rest.length > 1 ? rest[0] : '1', rest.at(-1)];
  const step = rest.length === 3 ? Number(rest[1]) : 1;
  if (step === 0) throw new UsageError('the increment must not be 0');
  const width = given.has('w') ? Math.max(first.length, last.length) : 0;
  const separator = bytesOfText(given.get('s') ?? '\n');
  const isWithin = (number: number) => (Number(last) - number) * step >= 0;
  for (let i = Number(first); isWithin(i); i += step) stdout.write(zeroPadded(String(i), width) + (isWithin(i + step) ? separator : '\n'));
  return 0;
}

const SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 };

function* sleep({ args, world }: Process): Task<number> {
  if (args.length === 0) throw new UsageError('missing operand');
  let end = world.now;
  for (const arg of args) {
    const [, number, unit = ''] = /^(\d+(?:\.\d*)?|\.\d+|infinity)([smhd]?)$/.exec(arg) ?? [];
    if (number === undefined) throw new UsageError(`invalid time interval '${arg}'`);
    end += (number === 'infinity' ? Number.POSITIVE_INFINITY : Number(number)) * (SECONDS[unit] as number) * 1_000;
  }
  yield* waitFor(() => world.now >= end || undefined);
  return 0;
}
