/** jq, as far as etcd's guides use it: paths, `length`, `keys` and `@base64d`, joined by pipes. */
import { bytesOfText, textOfBytes } from '../bytes.ts';
import type { Task } from '../server/task.ts';
import type { Budget } from './budget.ts';
import { optionsOf, refuseFiles, UsageError } from './options.ts';
import type { Process } from './world.ts';

type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };
type Filter = (value: Json) => readonly Json[];

/** Starts a string that stands for an integer too long for a double, such as a member id. No input contains it unescaped. */
const LONG_INTEGER = '\uffff';
const MAX_NESTING = 64;
const STEP =
  /\s*(?:\.?\[\s*(?<index>-?\d+)?\s*\]|\.?\["(?<quoted>[^"\\]*)"\]|\.(?<name>[A-Za-z_]\w*)|(?<call>length|keys|@base64d)\b|\.(?![\w.])|\|)\s*/y;

export function* jq({ args, stdin, stdout, budget }: Process): Task<number> {
  const { given, rest } = optionsOf(args, { flags: 'rcM', long: { 'raw-output': 'r', 'compact-output': 'c' } });
  refuseFiles(rest.slice(1));
  const filters = parse(rest[0] ?? '.');
  const text = textOfBytes(yield* stdin.readAll());
  budget.spendWork(text.length * (1 + filters.length));
  for (const document of documentsIn(text)) {
    for (const value of filters.reduce<readonly Json[]>((values, filter) => values.flatMap(filter), [document])) {
      stdout.writeLine(
        bytesOfText(given.has('r') && typeOf(value) === 'string' ? (value as string) : format(value, given.has('c'), budget)),
      );
    }
  }
  return 0;
}

function parse(program: string): readonly Filter[] {
  const filters: Filter[] = [];
  for (let at = 0; at < program.length; at = STEP.lastIndex) {
    STEP.lastIndex = at;
    const step = STEP.exec(program);
    if (step === null)
      throw new UsageError(`only paths, length, keys and @base64d are supported here, not "${program.slice(at, at + 40)}"`);
    const { index, quoted, name = quoted, call } = step.groups ?? {};
    if (call !== undefined) filters.push((value) => [called(call, value)]);
    else if (name !== undefined || index !== undefined) filters.push((value) => [member(value, name ?? Number(index))]);
    else if (step[0].includes('[')) filters.push((value) => Object.values(container(value, 'iterate over')));
  }
  return filters;
}

function typeOf(value: Json): string {
  if (typeof value === 'string' && value.startsWith(LONG_INTEGER)) return 'number';
  return value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
}

function container(value: Json, action: string): Readonly<Record<string, Json>> {
  if (value === null || typeof value !== 'object') throw new UsageError(`error: Cannot ${action} ${typeOf(value)}`);
  return value as Readonly<Record<string, Json>>;
}

function member(value: Json, key: string | number): Json {
  if (value === null) return null;
  if (typeOf(value) !== (typeof key === 'number' ? 'array' : 'object')) {
    throw new UsageError(`error: Cannot index ${typeOf(value)} with ${typeof key === 'number' ? 'number' : `"${key}"`}`);
  }
  if (typeof key === 'number') return (value as readonly Json[]).at(key) ?? null;
  return Object.entries(value).find(([name]) => name === key)?.[1] ?? null;
}

function called(name: string, value: Json): Json {
  const isString = typeOf(value) === 'string';
  if (name === 'keys') return Array.isArray(value) ? [...value.keys()] : Object.keys(container(value, 'list the keys of')).sort();
  if (name === 'length') return isString ? [...(value as string)].length : Object.keys(container(value ?? [], 'take the length of')).length;
  try {
    if (isString) return textOfBytes(atob(value as string));
  } catch {
    // Reported below.
  }
  throw new UsageError(`error: ${typeOf(value)} is not valid base64 data`);
}

/** Splits the input into its JSON values, and parses them. */
function documentsIn(text: string): readonly Json[] {
  const documents: Json[] = [];
  let [pending, depth] = ['', 0];
  const flush = () => {
    try {
      documents.push(JSON.parse(pending) as Json);
    } catch {
      throw new UsageError(`parse error: the input is not JSON: ${pending.slice(0, 40)}`);
    }
    pending = '';
  };
  let isInString = false;
  for (const [token] of text.matchAll(/\\.|["{}[\]]|\s+|[,:]|[^\\"{}[\]\s,:]+|\\/gs)) {
    if (token === '"') isInString = !isInString;
    else if (!isInString && token.trim() === '') continue;
    pending += !isInString && /^-?\d{16,}$/.test(token) ? `"${LONG_INTEGER}${token}"` : token;
    if (isInString) continue;
    depth += Number(token === '{' || token === '[') - Number(token === '}' || token === ']');
    if (depth > MAX_NESTING) throw new UsageError('parse error: the input is nested too deeply');
    if (depth <= 0) flush();
  }
  if (pending !== '') flush();
  return documents;
}

function format(value: Json, isCompact: boolean, budget: Budget): string {
  const text = JSON.stringify(value, undefined, isCompact ? undefined : 2);
  budget.spendWork(text.length / 8);
  return text.replace(/"\uffff(-?\d+)"/g, '$1');
}
