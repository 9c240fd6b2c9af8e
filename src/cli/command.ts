/** The argument parser that all commands share. A command declares its options once; parsing and `--help` both come from that declaration. */
import { parseArgs } from 'node:util';
import manifest from '#package' with { type: 'json' };
import type { Terminal } from './terminal.ts';

type Option =
  | { readonly type: 'boolean'; readonly about: string }
  /** `value`: the placeholder in the help text, such as `N` or `FILE`. */
  | { readonly type: 'string'; readonly value: string; readonly default?: string; readonly about: string };

type Options = Readonly<Record<string, Option>>;

export interface CommandSpec<O extends Options = Options> {
  readonly name: string;
  readonly summary: string;
  /** Each way to call the command, without the program and command names. */
  readonly forms: readonly string[];
  readonly options: O;
  /** Further help. `program` is what the user types to start the command. */
  readonly details?: (program: string) => string;
  /** The meaning of exit codes 0 and 1. */
  readonly exitCodes: { readonly 0: string; readonly 1: string };
  /** The exit code for a bad argument. Default: 2. */
  readonly usageExitCode?: 1;
}

export type Values<O extends Options> = {
  readonly [Name in keyof O]: O[Name] extends { type: 'boolean' }
    ? boolean
    : O[Name] extends { default: string }
      ? string
      : string | undefined;
};

export interface Arguments<O extends Options> {
  readonly values: Values<O>;
  readonly positionals: readonly string[];
  /** The options that the user typed, as opposed to those that have their default. */
  readonly given: ReadonlySet<string>;
}

/** An argument, or a file that it names, cannot be used. Reported with the help text and exit code 2. */
export class UsageError extends Error {}

/** An argument names a file that cannot be used. The help would not explain that, so only the cause is printed. */
export class BadFileError extends UsageError {}

/** The arguments are valid but the work cannot be done. Reported in one sentence with exit code 1. */
export class CommandError extends Error {}

export const JSON_OPTION = { type: 'boolean', about: 'prints the result as one JSON object and nothing else' } as const;

const COMMON_OPTIONS = {
  help: { type: 'boolean', about: 'prints this text (also -h)' },
  version: { type: 'boolean', about: 'prints the version' },
} as const satisfies Options;

/** Parses `args`, runs `work` and returns the exit code. Errors other than UsageError and CommandError are bugs, and are rethrown. */
export async function runCommand<const O extends Options>(
  spec: CommandSpec<O>,
  args: readonly string[],
  terminal: Terminal,
  work: (parsed: Arguments<O>) => number | Promise<number>,
): Promise<number> {
  const flags = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  const wantsHelp = flags.includes('--help') || flags.includes('-h');
  if (wantsHelp || flags.includes('--version')) {
    terminal.say(wantsHelp ? helpText(spec, terminal) : manifest.version);
    return 0;
  }
  try {
    return await work(parse(spec.options, args));
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof CommandError)) throw error;
    terminal.complain(
      error instanceof UsageError && !(error instanceof BadFileError) ? `${error.message}\n\n${helpText(spec, terminal)}` : error.message,
    );
    return error instanceof UsageError ? (spec.usageExitCode ?? 2) : 1;
  } finally {
    terminal.progress?.('');
  }
}

function parse<O extends Options>(options: O, args: readonly string[]): Arguments<O> {
  const entries = Object.entries(options);
  const defaults = entries.map(([name, option]) => [name, option.type === 'boolean' ? false : option.default]);
  const types = Object.fromEntries(entries.map(([name, { type }]) => [name, { type }]));
  try {
    const { values, positionals } = parseArgs({ args: [...args], options: types, allowPositionals: true });
    return { values: { ...Object.fromEntries(defaults), ...values }, positionals, given: new Set(Object.keys(values)) };
  } catch (error) {
    throw new UsageError(messageOf(error).replace(/\. To specify a positional argument.*/s, '.'));
  }
}

/** Returns what the user types to start a command: `flotilla chaos` from the package, `npm run chaos --` in a checkout. */
export function programName(name: string, terminal: Terminal): string {
  return terminal.programName?.(name) ?? `npm run ${name} --`;
}

export function helpText({ name, summary, forms, options, details, exitCodes, usageExitCode }: CommandSpec, terminal: Terminal): string {
  const program = programName(name, terminal);
  const rows = Object.entries<Option>({ ...options, ...COMMON_OPTIONS }).map(([flag, option]): readonly [string, string] => {
    if (option.type === 'boolean') return [`--${flag}`, option.about];
    return [`--${flag} ${option.value}`, option.default === undefined ? option.about : `${option.about} (default: ${option.default})`];
  });
  return [
    forms.map((form) => `${program} ${form}`).join('\n'),
    summary,
    columns(rows),
    ...(details === undefined ? [] : [details(program)]),
    `Exit codes:\n${columns(Object.entries({ ...exitCodes, ...(usageExitCode === undefined && { 2: 'a bad argument' }) }))}`,
  ].join('\n\n');
}

/** Formats rows as two aligned, indented columns. */
export function columns(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([left]) => left.length));
  return rows.map(([left, right]) => `  ${left.padEnd(width)}   ${right}`).join('\n');
}

/** Parses a decimal whole number. `label` names the argument in the error, such as `--runs` or `EVENTS`. */
export function wholeNumber(text: string, label: string, least: number): number {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (!Number.isSafeInteger(value) || value < least) throw new UsageError(`${label} ${text}: a whole number from ${least} on is needed.`);
  return value;
}

/** Rejects positional arguments beyond the first `count`. */
export function atMost(count: number, positionals: readonly string[]): void {
  if (positionals.length > count) throw new UsageError(`Unexpected argument '${positionals[count]}'.`);
}

/** Rejects options that would have no effect beside `--option`. */
export function rejectWith(option: string, others: readonly string[], given: ReadonlySet<string>): void {
  const other = others.find((name) => given.has(name));
  if (other !== undefined) throw new UsageError(`--${other} cannot be combined with --${option}.`);
}

/** Warns of each option that has no effect beside `--option`. */
export function warnOfIgnored(option: string, others: readonly string[], given: ReadonlySet<string>, terminal: Terminal): void {
  for (const name of others) if (given.has(name)) terminal.complain(`Warning: --${name} is ignored with --${option}.`);
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
