/** Flags of a command line, read as Go's pflag reads them, with its words for what is wrong. */

/** A list is joined by commas, and grows each time it is given. */
export type FlagKind = 'bool' | 'text' | 'list' | 'number' | 'duration';

export interface Flag {
  readonly name: string;
  readonly kind: FlagKind;
  /** One letter that stands for it. */
  readonly short?: string;
  readonly fallback?: string;
}

export class FlagProblem extends Error {}

export class UnknownFlag extends FlagProblem {
  readonly flag: string;

  constructor(flag: string) {
    super(`unknown flag: --${flag}`);
    this.flag = flag;
  }
}

export class Flags {
  private readonly known: readonly Flag[];
  private readonly given: ReadonlyMap<string, string>;

  constructor(known: readonly Flag[], given: ReadonlyMap<string, string>) {
    this.known = known;
    this.given = given;
  }

  text(name: string): string {
    return this.given.get(name) ?? this.known.find((flag) => flag.name === name)?.fallback ?? '';
  }

  /** Whether the command line or a variable sets the flag. */
  has(name: string): boolean {
    return this.given.has(name);
  }

  is(name: string): boolean {
    return this.text(name) === 'true';
  }

  number(name: string): number {
    return Number(this.text(name));
  }

  /** Milliseconds. */
  duration(name: string): number {
    return durationOf(this.text(name));
  }
}

export interface CommandLine {
  /** What is no flag, in its order. */
  readonly args: readonly string[];
  readonly flags: Flags;
  /** Place in `args` from where on everything stood behind `--`; undefined: there was none. */
  readonly rest: number | undefined;
}

/** `preset`: what holds where the line says nothing. */
export function readFlags(words: readonly string[], known: readonly Flag[], preset: ReadonlyMap<string, string> = new Map()): CommandLine {
  const args: string[] = [];
  const given = new Map<string, string>();
  for (let at = 0; at < words.length; at++) {
    const word = words[at] as string;
    if (word === '--') {
      const rest = args.length;
      return { args: [...args, ...words.slice(at + 1)], flags: new Flags(known, new Map([...preset, ...given])), rest };
    }
    if (!word.startsWith('-') || word === '-') {
      args.push(word);
      continue;
    }
    const { flag, shown, value } = word.startsWith('--') ? longFlag(word, known) : shortFlag(word, known);
    const text = value ?? (flag.kind === 'bool' ? 'true' : words[++at]);
    if (text === undefined) throw new FlagProblem(`flag needs an argument: ${shown}`);
    const problem = problemWith(flag.kind, text);
    const name = flag.short === undefined ? `--${flag.name}` : `-${flag.short}, --${flag.name}`;
    if (problem !== undefined) throw new FlagProblem(`invalid argument ${JSON.stringify(text)} for "${name}" flag: ${problem}`);
    const before = flag.kind === 'list' ? given.get(flag.name) : undefined;
    given.set(flag.name, before === undefined ? plainValue(flag.kind, text) : `${before},${text}`);
  }
  return { args, flags: new Flags(known, new Map([...preset, ...given])), rest: undefined };
}

/** A number's digits in base 10, and `true` or `false`, however they were written. */
function plainValue(kind: FlagKind, text: string): string {
  if (kind === 'number') return String(bigintOf(text, 0));
  return kind === 'bool' ? String(/^[1t]/i.test(text)) : text;
}

interface Found {
  readonly flag: Flag;
  /** As an error names it. */
  readonly shown: string;
  readonly value: string | undefined;
}

function longFlag(word: string, known: readonly Flag[]): Found {
  const [, name, value] = /^--([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  const flag = known.find((each) => each.name === name);
  if (flag === undefined) throw new UnknownFlag(name ?? '');
  return { flag, shown: `--${name}`, value };
}

function shortFlag(word: string, known: readonly Flag[]): Found {
  const letter = word[1] as string;
  const flag = known.find(({ short }) => short === letter);
  if (flag === undefined) throw new FlagProblem(`unknown shorthand flag: '${letter}' in ${word}`);
  const rest = word.slice(2).replace(/^=/, '');
  return { flag, shown: `'${letter}' in ${word}`, value: rest === '' ? undefined : rest };
}

export function problemWith(kind: FlagKind, text: string): string | undefined {
  if (kind === 'number') return numberProblem(text, 'ParseInt', 0);
  if (kind === 'duration') return durationProblem(text);
  const isBool = /^(true|false|1|0|t|f)$/i.test(text);
  return kind === 'bool' && !isBool ? `strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax` : undefined;
}

const UNITS: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1_000, ms: 1, us: 0.001, µs: 0.001, ns: 0.000001 };

const DURATION_PART = /(\d+\.?\d*|\.\d+)([^\d.]*)/g;

/** What Go says of a text that is no duration. */
function durationProblem(text: string): string | undefined {
  const bare = text.replace(/^[+-]/, '');
  if (bare === '0') return undefined;
  const parts = [...bare.matchAll(DURATION_PART)];
  if (bare === '' || parts.map(([part]) => part).join('') !== bare) return `time: invalid duration ${JSON.stringify(text)}`;
  const [, , unit] = parts.find(([, , each = '']) => UNITS[each] === undefined) ?? [];
  if (unit === undefined) return undefined;
  return `time: ${unit === '' ? 'missing unit' : `unknown unit ${JSON.stringify(unit)}`} in duration ${JSON.stringify(text)}`;
}

/** Milliseconds of `1h2m3.5s`, if that is one. */
export function durationOf(text: string): number {
  const sum = [...text.matchAll(DURATION_PART)].reduce((all, [, number, unit = '']) => all + Number(number) * (UNITS[unit] ?? 0), 0);
  return text.startsWith('-') ? -sum : sum;
}

/** 0: as the text says itself, by 0x, 0o or 0b in front. */
type Base = 0 | 10 | 16;

const DIGITS: Readonly<Record<Base, RegExp>> = {
  0: /^(0x(_?[0-9a-f])+|0o?(_?[0-7])+|0b(_?[01])+|0|[1-9](_?\d)*)$/i,
  10: /^\d+$/,
  16: /^[0-9a-f]+$/i,
};

/** What Go says of a text that is no whole number of 64 bits. */
export function numberProblem(text: string, name: 'ParseInt' | 'ParseUint', base: Base): string | undefined {
  const bare = name === 'ParseInt' ? text.replace(/^[+-]/, '') : text;
  const say = (problem: string) => `strconv.${name}: parsing ${JSON.stringify(text)}: ${problem}`;
  if (!DIGITS[base].test(bare)) return say('invalid syntax');
  const value = bigintOf(bare, base);
  const limit = name === 'ParseUint' ? 64n : 63n;
  return value >> limit === 0n || (text.startsWith('-') && value === 1n << limit) ? undefined : say('value out of range');
}

/** A number that `numberProblem` has nothing against. */
export function bigintOf(text: string, base: Base): bigint {
  const digits = text.replace(/^[+-]/, '');
  // Go's old way to write base 8 has no letter.
  const value = BigInt(base === 16 ? `0x${digits}` : base === 10 ? digits : digits.replaceAll('_', '').replace(/^0(?=[0-7])/, '0o'));
  return text.startsWith('-') ? -value : value;
}
