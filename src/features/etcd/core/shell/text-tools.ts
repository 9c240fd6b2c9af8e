/** Programs that read text and write text, as far as people type them behind etcdctl. */
import { type Bytes, bytesOfText, textOfBytes } from '../bytes.ts';
import type { Task } from '../server/task.ts';
import type { Budget } from './budget.ts';
import { Expression } from './expression.ts';
import { whyNotRead } from './file-operands.ts';
import { grep } from './grep.ts';
import { readLines } from './lines.ts';
import { type OptionSpec, type Options, optionsOf, refuseFiles, UsageError } from './options.ts';
import { sed } from './sed.ts';
import type { Process, Program } from './world.ts';

/** Gives what is written for the lines that came; undefined: it has failed. */
type Filter = (lines: readonly string[], process: Process) => readonly string[] | undefined;

function filter(work: Filter): Program {
  return function* (process) {
    const found = work((yield* readLines(process)).lines, process);
    for (const line of found ?? []) process.stdout.writeLine(bytesOfText(line));
    return found === undefined ? 1 : 0;
  };
}

/** head and tail, which add no newline to a last line that has none. `select` gets the count as it was typed. */
function slicer(select: (lines: readonly string[], count: string) => readonly string[]): Program {
  return function* (process) {
    const args = process.args.map((word, i) => (i === 0 ? word.replace(/^-(?=\d)/, '-n') : word));
    const count = flagsOf(args, { valued: 'n', long: { lines: 'n' } }).get('n') ?? '10';
    if (!/^[+-]?\d+$/.test(count)) throw new UsageError(`invalid number of lines: ${count}`);
    const { lines, isOpen } = yield* readLines(process);
    const ended = lines.map((line, i) => (isOpen && i === lines.length - 1 ? line : `${line}\n`));
    process.stdout.write(bytesOfText(select(ended, count).join('')));
    return 0;
  };
}

function tail(lines: readonly string[], count: string): readonly string[] {
  return lines.slice(Math.max(0, count.startsWith('+') ? Number(count) - 1 : lines.length - Math.abs(Number(count))));
}

/** The options of a program that has no operands. */
function flagsOf(args: readonly string[], spec: OptionSpec): Options['given'] {
  const { given, rest } = optionsOf(args, spec);
  refuseFiles(rest);
  return given;
}

export const TEXT_TOOLS: readonly (readonly [string, Program])[] = [
  ['awk', filter(awk)],
  ['base64', base64],
  ['cat', cat],
  ['cut', filter(cut)],
  ['egrep', (process) => grep(process, true)],
  ['grep', (process) => grep(process, false)],
  ['head', slicer((lines, count) => lines.slice(0, Number(count)))],
  ['sed', sed],
  ['sort', filter(sort)],
  ['tail', slicer(tail)],
  ['tr', tr],
  ['uniq', filter(uniq)],
  ['wc', wc],
];

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '\\': '\\' };

export function escaped(text: string): string {
  return text.replace(
    /\\([ntr\\]|0[0-7]{0,3})/g,
    (_, letter: string) => ESCAPED[letter] ?? String.fromCharCode(Number.parseInt(letter, 8)),
  );
}

/** `sort [-n] [-r] [-u]`. */
function sort(lines: readonly string[], { args, budget }: Process): readonly string[] {
  const given = flagsOf(args, { flags: 'nru', long: { reverse: 'r', unique: 'u', 'numeric-sort': 'n' } });
  budget.spendWork(lines.length * (32 - Math.clz32(lines.length)));
  const numberOf = (line: string) => Number(/^\s*-?\d*\.?\d+/.exec(line.slice(0, 64))?.[0] ?? 0);
  const keyed = lines.map((line) => ({ line, key: given.has('n') ? numberOf(line) : line }));
  // -u keeps the first of the lines with equal keys.
  const kept = given.has('u') ? [...new Map(keyed.toReversed().map((each) => [each.key, each])).values()] : keyed;
  const order = <T>(a: T, b: T) => Number(a > b) - Number(a < b);
  const sorted = kept.sort((a, b) => order(a.key, b.key) || order(a.line, b.line)).map(({ line }) => line);
  return given.has('r') ? sorted.reverse() : sorted;
}

/** `uniq [-c]`. */
function uniq(lines: readonly string[], { args }: Process): readonly string[] {
  const isCounting = flagsOf(args, { flags: 'c' }).has('c');
  const groups: { readonly line: string; count: number }[] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last?.line === line) last.count += 1;
    else groups.push({ line, count: 1 });
  }
  return groups.map(({ line, count }) => (isCounting ? `${String(count).padStart(7)} ${line}` : line));
}

/** `cut -d SEPARATOR -f LIST`, `cut -c LIST`. */
function cut(lines: readonly string[], { args, budget }: Process): readonly string[] {
  const given = flagsOf(args, { valued: 'dfc' });
  const separator = given.has('c') ? '' : (given.get('d') ?? '\t');
  const parts = (given.get('c') ?? given.get('f') ?? '').split(',');
  if (given.has('c') === given.has('f') || !parts.every((part) => /^([1-9]\d*|[1-9]\d*-\d*|-\d+)$/.test(part))) {
    throw new UsageError('needs one list of fields (-f) or characters (-c), such as 1,3-5');
  }
  if (separator.length > 1) throw new UsageError('the delimiter must be a single character');
  const isWanted = (place: number) =>
    parts.some((part) => {
      const [, from = '', dash, to = ''] = /^(\d*)(-?)(\d*)$/.exec(part) ?? [];
      return dash === '' ? place === Number(from) : place >= Number(from || 1) && (to === '' || place <= Number(to));
    });
  const listLength = parts.join().length + 1;
  return lines.map((line) => {
    budget.spendWork(line.length * listLength);
    if (separator !== '' && !line.includes(separator)) return line;
    return line
      .split(separator)
      .filter((_, i) => isWanted(i + 1))
      .join(separator);
  });
}

/** `awk '{print $2}'`, with `-F SEPARATOR`, and with `/PATTERN/` or `NR==N` in front. */
function awk(lines: readonly string[], { args, stderr, budget }: Process): readonly string[] | undefined {
  const { given, rest } = optionsOf(args, { valued: 'F' });
  refuseFiles(rest.slice(1));
  // The expression below backtracks over spaces.
  const size = rest[0]?.length ?? 0;
  budget.spendWork((size * size * size) / 4_096);
  const [, pattern, row, list] = /^\s*(?:\/(.*)\/|NR\s*==\s*(\d+))?\s*(?:\{\s*print\s*([^}]*)\})?\s*$/.exec(rest[0] ?? '') ?? [];
  const item = /"[^"]*"|\$\w+|,|\w+/g;
  const isKnown = pattern !== undefined || row !== undefined || list !== undefined;
  if (!isKnown || (list ?? '').replace(item, '').trim() !== '') {
    stderr.writeLine("awk: only '{print …}' is known here");
    return undefined;
  }
  const expression = pattern === undefined ? undefined : new Expression(pattern, budget);
  const separator = given.get('F');
  const items = list?.match(item) ?? [];
  const unknown = items.find((each) => !/^(".*"|,|\$\d+|\$?NF|NR|\d+)$/s.test(each));
  if (unknown !== undefined) throw new UsageError(`${unknown} is not supported here`);
  if (separator !== undefined && separator.length > 1 && /[\\[\]|*+?.(^$]/.test(separator)) {
    throw new UsageError('a regular expression after -F is not supported here');
  }
  return lines.flatMap((line, i) => {
    if (row !== undefined && i + 1 !== Number(row)) return [];
    if (expression?.isIn(line) === false) return [];
    budget.spendWork((line.length + 1) * (items.length + 1) + (list?.length ?? 0));
    const fields = separator === undefined || separator === ' ' ? (line.match(/\S+/g) ?? []) : line.split(separator);
    const shown = items.map((each) => {
      if (each === ',') return ' ';
      if (each.startsWith('"')) return escaped(each.slice(1, -1));
      if (each === 'NR') return String(i + 1);
      if (!each.startsWith('$')) return each === 'NF' ? String(fields.length) : each;
      return each === '$0' ? line : ((each === '$NF' ? fields.at(-1) : fields[Number(each.slice(1)) - 1]) ?? '');
    });
    return [items.length === 0 ? line : shown.join('')];
  });
}

/** `tr SET SET`, `tr -d SET`; a set is letters and ranges. */
function* tr({ args, stdin, stdout, budget }: Process): Task<number> {
  const { given, rest } = optionsOf(args, { flags: 'd', stopsAtOperand: true });
  if (rest.length !== (given.has('d') ? 1 : 2)) throw new UsageError('needs two sets, or one with -d');
  const [from = [], to = []] = rest.map((set) => setOf(set, budget));
  const text = textOfBytes(yield* stdin.readAll());
  budget.spendWork(text.length * (1 + from.length / 64));
  const changed = [...text].map((letter) => {
    const place = from.indexOf(letter);
    return place < 0 ? letter : given.has('d') ? '' : (to[place] ?? to.at(-1) ?? letter);
  });
  stdout.write(bytesOfText(changed.join('')));
  return 0;
}

const CLASSES: Readonly<Record<string, string>> = {
  upper: 'A-Z',
  lower: 'a-z',
  digit: '0-9',
  alpha: 'A-Za-z',
  alnum: '0-9A-Za-z',
  space: '\t-\r ',
};

function setOf(text: string, budget: Budget): readonly string[] {
  budget.spendWork(text.length);
  const withoutClasses = escaped(text).replace(/\[:([a-z]{1,9}):\]/g, (found, name: string) => {
    if (!Object.hasOwn(CLASSES, name)) throw new UsageError(`${found} is not supported here`);
    return CLASSES[name] as string;
  });
  const ranges = withoutClasses.replace(/(.)-(.)/gs, (_, first: string, last: string) => {
    const start = first.charCodeAt(0);
    budget.spendWork(Math.max(0, last.charCodeAt(0) - start));
    return Array.from({ length: Math.max(0, last.charCodeAt(0) - start + 1) }, (__, i) => String.fromCharCode(start + i)).join('');
  });
  return [...ranges];
}

/** `wc -l`, `wc -c`, `wc -w`. */
function* wc({ args, stdin, stdout, budget }: Process): Task<number> {
  const given = flagsOf(args, { flags: 'lcw', long: { lines: 'l', bytes: 'c', words: 'w' } });
  const content = yield* stdin.readAll();
  const count = (pattern: RegExp) => {
    let found = 0;
    for (; pattern.test(content); found++) budget.spendWork(1);
    return found;
  };
  const letters = [...'lwc'].filter((letter) => given.size === 0 || given.has(letter));
  const counts = letters.map((letter) => String(letter === 'c' ? content.length : count(letter === 'w' ? /\S+/g : /\n/g)));
  stdout.writeLine(counts.map((text) => text.padStart(counts.length > 1 ? 7 : 0)).join(' '));
  return 0;
}

function* cat({ world, args, stdin, stdout, stderr }: Process): Task<number> {
  const { rest } = optionsOf(args, {});
  const file = rest.find((each) => each !== '-' && each !== '/dev/null');
  if (file !== undefined) {
    stderr.writeLine(bytesOfText(`cat: ${whyNotRead(world, file)}`));
    return 1;
  }
  stdout.write(rest.length === 0 || rest.includes('-') ? yield* stdin.readAll() : '');
  return 0;
}

/** Letters in a line. */
const WIDTH = 76;

/** `base64`, `base64 -d`, `base64 -w0`: keys and values for the JSON gateway. */
function* base64({ args, stdin, stdout, stderr, budget }: Process): Task<number> {
  const given = flagsOf(args, { flags: 'd', valued: 'w', long: { decode: 'd', wrap: 'w' } });
  if (!/^\d{1,9}$/.test(given.get('w') ?? '0')) throw new UsageError(`invalid wrap size: ${given.get('w')}`);
  const content: Bytes = yield* stdin.readAll();
  budget.spendWork(content.length / 8);
  if (!given.has('d')) {
    const width = Number(given.get('w') ?? WIDTH);
    if (width > 0) budget.spendWork((4 * content.length) / width);
    const text = btoa(content);
    stdout.write(width === 0 ? text : text.replace(new RegExp(`.{1,${width}}`, 'g'), '$&\n'));
    return 0;
  }
  const text = content.replace(/\s/g, '');
  if (!/^[A-Za-z0-9+/]*={0,2}$/.test(text) || text.length % 4 !== 0) {
    stderr.writeLine('base64: invalid input');
    return 1;
  }
  stdout.write(atob(text));
  return 0;
}
