/** get, put, del and compaction. */
import type { DeleteRangeRequest, PutRequest, RangeRequest } from '../../api/requests.ts';
import { type Bytes, bytesOfText } from '../../bytes.ts';
import type { Task } from '../../server/task.ts';
import { prefixEnd } from '../../store/span.ts';
import { DELETE_RANGE_REQUEST, PUT_REQUEST, RANGE_REQUEST } from '../../wire/requests.ts';
import { make } from '../../wire/schema.ts';
import { DELETE, GET, PUT, print } from './answers.ts';
import { type Cli, EXIT, expectAnswer, Failure, idOf } from './cli.ts';
import { type Flag, type Flags, numberProblem } from './flags.ts';

const PREFIX: readonly Flag[] = [
  { name: 'prefix', kind: 'bool' },
  { name: 'from-key', kind: 'bool' },
];

export const GET_FLAGS: readonly Flag[] = [
  ...PREFIX,
  { name: 'consistency', kind: 'text', fallback: 'l' },
  { name: 'order', kind: 'text' },
  { name: 'sort-by', kind: 'text' },
  { name: 'limit', kind: 'number', fallback: '0' },
  { name: 'rev', kind: 'number', fallback: '0' },
  { name: 'keys-only', kind: 'bool' },
  { name: 'count-only', kind: 'bool' },
  { name: 'print-value-only', kind: 'bool' },
];

export const OMITTED_GET_FLAGS: readonly string[] = ['min-mod-rev', 'max-mod-rev', 'min-create-rev', 'max-create-rev'];

export const PUT_FLAGS: readonly Flag[] = [
  { name: 'lease', kind: 'text', fallback: '0' },
  { name: 'prev-kv', kind: 'bool' },
  { name: 'ignore-value', kind: 'bool' },
  { name: 'ignore-lease', kind: 'bool' },
];

export const DEL_FLAGS: readonly Flag[] = [...PREFIX, { name: 'prev-kv', kind: 'bool' }, { name: 'range', kind: 'bool' }];

const ORDERS: Readonly<Record<string, RangeRequest['sortOrder']>> = { '': 'NONE', ASCEND: 'ASCEND', DESCEND: 'DESCEND' };
const TARGETS: Readonly<Record<string, RangeRequest['sortTarget']>> = {
  '': 'KEY',
  KEY: 'KEY',
  CREATE: 'CREATE',
  MODIFY: 'MOD',
  VALUE: 'VALUE',
  VERSION: 'VERSION',
};

/** Which keys are meant: one, a range, a prefix, or all from one on. `check`: looks at the other flags before the end of the range is looked at. */
function spanOf(
  command: string,
  args: readonly string[],
  flags: Flags,
  check = () => {},
): { readonly key: Bytes; readonly rangeEnd: Bytes } {
  const [key, end] = args.map(bytesOfText);
  const refuse = (text: string) => new Failure(EXIT.args, text);
  const isTooMany = command === 'del' && args.length > 2;
  if (key === undefined || isTooMany) throw refuse(`${command} command needs one argument as key and an optional argument as range_end`);
  const [isPrefix, isFromKey] = [flags.is('prefix'), flags.is('from-key')];
  if (isPrefix && isFromKey) throw refuse('`--prefix` and `--from-key` cannot be set at the same time, choose one');
  check();
  if (end !== undefined && (isPrefix || isFromKey)) {
    throw refuse('too many arguments, only accept one argument when `--prefix` or `--from-key` is set');
  }
  if (!isPrefix && !isFromKey) return { key, rangeEnd: end ?? '' };
  return { key: key === '' ? '\0' : key, rangeEnd: isFromKey || key === '' ? '\0' : prefixEnd(key) };
}

export function getRequest(args: readonly string[], flags: Flags): RangeRequest {
  const consistency = flags.text('consistency');
  const span = spanOf('get', args, flags, () => {
    if (flags.is('keys-only') && flags.is('count-only')) {
      throw new Failure(EXIT.args, '`--keys-only` and `--count-only` cannot be set at the same time, choose one');
    }
    if (consistency !== 'l' && consistency !== 's')
      throw new Failure(EXIT.feature, `unknown consistency flag ${JSON.stringify(consistency)}`);
  });
  const sortOrder = ORDERS[flags.text('order').toUpperCase()];
  const sortTarget = TARGETS[flags.text('sort-by').toUpperCase()];
  if (sortOrder === undefined) throw new Failure(EXIT.feature, `bad sort order ${flags.text('order')}`);
  if (sortTarget === undefined) throw new Failure(EXIT.feature, `bad sort target ${flags.text('sort-by')}`);
  return make(RANGE_REQUEST, {
    ...span,
    limit: flags.number('limit'),
    revision: Math.max(0, flags.number('rev')),
    sortOrder,
    sortTarget,
    serializable: consistency === 's',
    keysOnly: flags.is('keys-only'),
    countOnly: flags.is('count-only'),
  });
}

export function* get(cli: Cli): Task<void> {
  const request = getRequest(cli.args, cli.flags);
  const answer = expectAnswer(yield* cli.client().call({ type: 'range', request }));
  if (request.countOnly && cli.format !== 'fields') throw new Failure(EXIT.args, '--count-only is only for `--write-out=fields`');
  if (cli.flags.is('print-value-only') && cli.format !== 'simple') {
    throw new Failure(EXIT.args, 'print-value-only is only for `--write-out=simple`');
  }
  print(cli, GET, answer);
}

/** `value`: what standard input has, if it is asked for. */
export function putRequest(args: readonly string[], flags: Flags, value: Bytes | undefined): PutRequest {
  const [key, given] = args.map(bytesOfText);
  const missing = 'put command needs 1 argument and input from stdin or 2 arguments';
  if (key === undefined) throw new Failure(EXIT.args, missing);
  const ignoreValue = flags.is('ignore-value');
  if (ignoreValue && args.length > 1) throw new Failure(EXIT.args, "put command needs only 1 argument when 'ignore-value' is set");
  const written = ignoreValue ? '' : (given ?? value ?? '');
  if (!ignoreValue && given === undefined && written === '') throw new Failure(EXIT.args, missing);
  const lease = idOf(flags.text('lease'), 'ParseInt', (problem) => `bad lease ID (${problem}), expecting ID in Hex`);
  return make(PUT_REQUEST, { key, value: written, lease, prevKv: flags.is('prev-kv'), ignoreValue, ignoreLease: flags.is('ignore-lease') });
}

export function* put(cli: Cli): Task<void> {
  const readsInput = cli.args.length === 1 && !cli.flags.is('ignore-value');
  const request = putRequest(cli.args, cli.flags, readsInput ? yield* cli.process.stdin.readAll() : undefined);
  print(cli, PUT, expectAnswer(yield* cli.client().call({ type: 'put', request })));
}

export function deleteRequest(args: readonly string[], flags: Flags): DeleteRangeRequest {
  return make(DELETE_RANGE_REQUEST, { ...spanOf('del', args, flags), prevKv: flags.is('prev-kv') });
}

/** Milliseconds to think again before a range is deleted. */
const DELAY = 2_000;

export function* del(cli: Cli): Task<void> {
  const request = deleteRequest(cli.args, cli.flags);
  const [from, to] = cli.args;
  if (to !== undefined && !cli.flags.is('range')) {
    const keys = `Keys between ${JSON.stringify(from)} and ${JSON.stringify(to)} will be deleted.`;
    cli.complain(
      `Warning: ${keys} Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.`,
    );
    yield* cli.sleep(DELAY);
  }
  print(cli, DELETE, expectAnswer(yield* cli.client().call({ type: 'deleteRange', request })));
}

export const COMPACTION_FLAGS: readonly Flag[] = [{ name: 'physical', kind: 'bool' }];

export function* compaction(cli: Cli): Task<void> {
  const [text = ''] = cli.args;
  if (cli.args.length !== 1) throw new Failure(EXIT.args, 'compaction command needs 1 argument');
  const problem = numberProblem(text, 'ParseInt', 10);
  if (problem !== undefined) throw new Failure(EXIT.error, problem);
  const request = { revision: Number(text), physical: cli.flags.is('physical') };
  expectAnswer(yield* cli.client().call({ type: 'compaction', request }));
  cli.line(`compacted revision ${text}`);
}
