/** txn: compares, and what to do on success and on failure, read from standard input. */
import type { Compare, CompareResult, RequestOp } from '../../api/requests.ts';
import { type Bytes, bytesOfText, textOfBytes } from '../../bytes.ts';
import type { Task } from '../../server/task.ts';
import { COMPARE } from '../../wire/requests.ts';
import { make } from '../../wire/schema.ts';
import { print, quoted, TXN } from './answers.ts';
import { type Cli, EXIT, expectAnswer, Failure, refuseOmittedFlag } from './cli.ts';
import { bigintOf, type Flag, FlagProblem, numberProblem, readFlags } from './flags.ts';
import { DEL_FLAGS, deleteRequest, GET_FLAGS, getRequest, OMITTED_GET_FLAGS, PUT_FLAGS, putRequest } from './keys.ts';
import { printUsage } from './usage.ts';

export const TXN_FLAGS: readonly Flag[] = [{ name: 'interactive', short: 'i', kind: 'bool' }];

export function* txn(cli: Cli): Task<void> {
  if (cli.args.length > 0) throw new Failure(EXIT.args, 'txn command does not accept argument');
  const client = cli.patientClient();
  const compare = (yield* section(cli, 'compares:')).map(compareOf);
  const success = (yield* section(cli, 'success requests (get, put, del):')).map((line) => operationOf(cli, line));
  const failure = (yield* section(cli, 'failure requests (get, put, del):')).map((line) => operationOf(cli, line));
  print(cli, TXN, expectAnswer(yield* client.call({ type: 'txn', request: { compare, success, failure } })));
}

/** Lines up to an empty one. */
function* section(cli: Cli, prompt: string): Task<readonly string[]> {
  if (cli.flags.is('interactive')) cli.line(prompt);
  const lines: string[] = [];
  for (;;) {
    const line: Bytes | undefined = yield* cli.process.stdin.readLine();
    if (line === undefined) throw new Failure(EXIT.input, 'EOF');
    if (line.trim() === '') return lines;
    lines.push(textOfBytes(line).trim());
  }
}

const RESULTS: Readonly<Record<string, CompareResult>> = { '=': 'EQUAL', '!=': 'NOT_EQUAL', '>': 'GREATER', '<': 'LESS' };

/** `mod("key") > "3"`. */
function compareOf(line: string): Compare {
  const refuse = (text: string) => new Failure(EXIT.input, text);
  const [, target = '', rest] = /^([^(]*)\((.*)$/.exec(line) ?? [];
  if (rest === undefined) throw refuse(`malformed comparison: ${line}`);
  const { key, operator, value } = compared(rest);
  if (value === undefined) {
    throw refuse(`malformed comparison: ${line}; got ${target}(${textOfBytes(quoted(key))}) ${operator} ""`);
  }
  const wanted = wantedOf(target, value, line);
  const result = RESULTS[operator];
  if (result === undefined) throw refuse(`malformed comparison: ${line} (unknown operator ${operator})`);
  return { ...make(COMPARE, { key, result }), ...wanted };
}

/** What the key's value, or one of its numbers, is compared with. */
function wantedOf(target: string, text: Bytes, line: string): Partial<Compare> {
  const number = (base: 10 | 16 = 10) => {
    if (numberProblem(text, 'ParseInt', base) === undefined) return bigintOf(text, base);
    throw new Failure(EXIT.input, `invalid txn compare request: ${line}`);
  };
  switch (target) {
    case 'val':
    case 'value':
      return { target: 'VALUE', value: text };
    case 'ver':
    case 'version':
      return { target: 'VERSION', version: Number(number()) };
    case 'c':
    case 'create':
      return { target: 'CREATE', createRevision: Number(number()) };
    case 'm':
    case 'mod':
      return { target: 'MOD', modRevision: Number(number()) };
    case 'lease':
      return { target: 'LEASE', lease: number(16) };
    default:
      throw new Failure(EXIT.input, `malformed comparison: ${line} (unknown target ${target})`);
  }
}

/** `"key") > "3"`, as far as it can be read: spaces around the operator are needed. */
function compared(text: string): { readonly key: Bytes; readonly operator: string; readonly value: Bytes | undefined } {
  const [all = '', key = '""'] = /^\s*("(?:[^"\\]|\\.)*")/.exec(text) ?? [];
  const [, operator = '', value] = /^\)(?:\s+(\S+)(?:\s+("(?:[^"\\]|\\.)*"))?)?/.exec(all === '' ? '' : text.slice(all.length)) ?? [];
  return { key: unquote(key), operator, value: value === undefined ? undefined : unquote(value) };
}

/** `put KEY VALUE`, `get KEY`, `del KEY`, with their flags. */
function operationOf(cli: Cli, line: string): RequestOp {
  const [name = '', ...words] = wordsOf(line);
  if (words.length === 0) throw new Failure(EXIT.input, `invalid txn compare request: ${line}`);
  const flagsOf = { get: GET_FLAGS, put: PUT_FLAGS, del: DEL_FLAGS }[name];
  if (flagsOf === undefined) throw new Failure(EXIT.input, `invalid txn request: ${line}`);
  try {
    const { args, flags } = readFlags(words, flagsOf);
    if (name === 'get') return { range: getRequest(args, flags) };
    return name === 'put' ? { put: putRequest(args, flags, undefined) } : { deleteRange: deleteRequest(args, flags) };
  } catch (error) {
    if (!(error instanceof FlagProblem)) throw error;
    if (name === 'get') refuseOmittedFlag(error, OMITTED_GET_FLAGS);
    printUsage(cli.process.stdout, name, flagsOf);
    throw new Failure(EXIT.input, `invalid txn request: ${line}`);
  }
}

/** Words of a line, in quotes or not. */
export function wordsOf(line: string): readonly string[] {
  const words = line.match(/"(?:[^"\\]|\\.)*"|'[^']*'|[^'"\s]\S*/g) ?? [];
  return words.map((word) => (word.startsWith("'") ? word.slice(1, -1) : word.startsWith('"') ? textOfBytes(unquote(word)) : word));
}

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', a: '\x07', b: '\b', f: '\f', v: '\v' };

/** A string of Go in double quotes. */
function unquote(text: string): Bytes {
  const parts = [...text.slice(1, -1).matchAll(/\\x([0-9a-f]{2})|\\(.)|([^\\]+)/gis)];
  return parts
    .map(([, hex, escaped, plain = '']) => {
      if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
      return escaped === undefined ? bytesOfText(plain) : (ESCAPED[escaped] ?? escaped);
    })
    .join('');
}
