/** Programs that read text and write text, as far as people type them behind etcdctl. */
import { type Bytes, bytesOfText, textOfBytes } from '../bytes.ts';
import type { Task } from '../server/task.ts';
import type { Budget } from './budget.ts';
import { Expression } from './expression.ts';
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
  const sorted = [...lines].sort();
  if (given.has('n')) sorted.sort((a, b) => Number.parseFloat(a) - Number.parseFloat(b));
  if (given.has('r')) sorted.reverse();
  return given.has('u') ? [...new Set(sorted)] : sorted;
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
  return lines.flatMap((line, i) => {
    if (row !== undefined && i + 1 !== Number(row)) return [];
    if (expression?.isIn(line) === false) return [];
    budget.spendWork((line.length + 1) * (items.length + 1) + (list?.length ?? 0));
    const fields = separator === undefined ? line.trim().split(/\s+/) : line.split(separator);
    const shown = items.map((each) => {
      if (each === ',') return ' ';
      if (each.startsWith('"')) return escaped(each.slice(1, -1));
      if (each === 'NR') return String(i + 1);
      return each === '$0' ? line : ((each === '$NF' ? fields.at(-1) : fields[Number(each.slice(1)) - 1]) ?? '');
    });
    return [items.length === 0 ? line : shown.join('')];
  });
}

/** `tr SET SET`, `tr -d SET`; a set is letters and ranges. */
function* tr({ args, stdin, stdout, budget }: Process): Task<number> {
  const { given, rest } = optionsOf(args, { flags: 'd', stopsAtOperand: true });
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

function setOf(text: string, budget: Budget): readonly string[] {
  budget.spendWork(text.length);
  const ranges = escaped(text).replace(/(.)-(.)/gs, (_, first: string, last: string) => {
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
  stdout.writeLine(String(given.has('c') ? content.length : count(given.has('w') ? /\S+/g : /\n/g)));
  return 0;
}

function* cat({ args: [file], stdin, stdout, stderr }: Process): Task<number> {
  if (file !== undefined && file !== '-' && file !== '/dev/null') {
    stderr.writeLine(`cat: ${bytesOfText(file)}: No such file or directory`);
    return 1;
  }
  stdout.write(file === '/dev/null' ? '' : yield* stdin.readAll());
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
