/** What is asked of each endpoint by itself: status, health, hash, defragmentation; and alarms and the lead. */
import type { HashKvResponse, StatusResponse } from '../../api/calls.ts';
import { isError } from '../../api/errors.ts';
import { bytesOfText, textOfBytes } from '../../bytes.ts';
import { Running, type Task } from '../../server/task.ts';
import { jsonText, toJson } from '../../wire/json.ts';
import { RANGE_REQUEST } from '../../wire/requests.ts';
import { ALARM_RESPONSE, HASH_KV_RESPONSE, STATUS_RESPONSE } from '../../wire/responses.ts';
import { make } from '../../wire/schema.ts';
import { ALARMS, field, headerFields, NO_HEADER, print, refuseFormat } from './answers.ts';
import { type Cli, EXIT, expectAnswer, Failure, idOf } from './cli.ts';
import type { Flag } from './flags.ts';
import { drawTable } from './table.ts';

export const CLUSTER_FLAG: Flag = { name: 'cluster', kind: 'bool' };

/** Those that were given, or all members'. */
function* endpointsOf(cli: Cli): Task<readonly string[]> {
  if (!cli.flags.is('cluster')) return cli.endpoints;
  const answer = yield* cli.client().call({ type: 'memberList', request: { linearizable: true } });
  const say = (text: string) => `failed to fetch endpoints from etcd cluster member list: ${text}`;
  return expectAnswer(answer, EXIT.error, say).members.flatMap(({ clientUrls }) => clientUrls.map(textOfBytes));
}

// Status.

interface EndpointStatus {
  readonly endpoint: string;
  readonly status: StatusResponse;
}

export function* status(cli: Cli): Task<void> {
  const found: EndpointStatus[] = [];
  let hasFailed = false;
  for (const endpoint of yield* endpointsOf(cli)) {
    const answer = yield* cli.client([endpoint]).call({ type: 'status', request: {} });
    if (!isError(answer)) found.push({ endpoint, status: answer });
    else {
      hasFailed = true;
      cli.complain(`Failed to get the status of endpoint ${endpoint} (${answer.text})`);
    }
  }
  printStatus(cli, found);
  if (found.length > 0) cli.process.world.host?.notes.add('database-size');
  if (hasFailed) throw new Failure(EXIT.error, '');
}

const STATUS_TITLES = [
  'endpoint',
  'ID',
  'version',
  'storage version',
  'db size',
  'in use',
  'percentage not in use',
  'quota',
  'is leader',
  'is learner',
  'raft term',
  'raft index',
  'raft applied index',
  'errors',
  'downgrade target version',
  'downgrade enabled',
];

function statusRow({ endpoint, status: at }: EndpointStatus): readonly string[] {
  return [
    endpoint,
    at.header.memberId.toString(16),
    at.version,
    at.storageVersion,
    sizeText(at.dbSize),
    sizeText(at.dbSizeInUse),
    `${100 - Math.floor((at.dbSizeInUse * 100) / at.dbSize)}%`,
    sizeText(at.dbSizeQuota),
    String(at.leader === at.header.memberId),
    String(at.isLearner),
    String(at.raftTerm),
    String(at.raftIndex),
    String(at.raftAppliedIndex),
    at.errors.join(', '),
    '',
    'false',
  ];
}

function printStatus(cli: Cli, found: readonly EndpointStatus[]): void {
  if (cli.format === 'json') {
    const parts = found.map(({ endpoint, status: at }) => {
      const text = toJson(STATUS_RESPONSE, at).slice(0, -1);
      return `{"Endpoint":${jsonText(endpoint)},"Status":${text},"downgradeInfo":{}}}`;
    });
    cli.line(`[${parts.join(',')}]`);
  } else if (cli.format === 'fields') for (const each of found) statusFields(cli, each);
  else printRows(cli, STATUS_TITLES, found.map(statusRow));
}

function statusFields(cli: Cli, { endpoint, status: at }: EndpointStatus): void {
  headerFields(cli, at.header);
  field(cli, 'Version', `"${at.version}"`);
  field(cli, 'StorageVersion', `"${at.storageVersion}"`);
  field(cli, 'DBSize', at.dbSize);
  field(cli, 'DBSizeInUse', at.dbSizeInUse);
  field(cli, 'DBSizeQuota', at.dbSizeQuota);
  field(cli, 'Leader', at.leader);
  field(cli, 'IsLearner', at.isLearner);
  field(cli, 'RaftIndex', at.raftIndex);
  field(cli, 'RaftTerm', at.raftTerm);
  field(cli, 'RaftAppliedIndex', at.raftAppliedIndex);
  field(cli, 'Errors', `[${at.errors.join(' ')}]`);
  field(cli, 'Endpoint', `"${endpoint}"`);
  field(cli, 'DowngradeTargetVersion', '""');
  field(cli, 'DowngradeEnabled', false);
  cli.line('');
}

/** One line or one row each. */
export function printRows(cli: Cli, titles: readonly string[], rows: readonly (readonly string[])[]): void {
  if (cli.format !== 'simple' && cli.format !== 'table') refuseFormat(cli.format);
  const lines = cli.format === 'table' ? drawTable(titles, rows) : rows.map((row) => row.join(', '));
  for (const line of lines) cli.line(bytesOfText(line));
}

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'];

/** `2.1 GB`: two digits, in thousands. */
export function sizeText(bytes: number): string {
  let value = bytes;
  let unit = 0;
  for (; value >= 1_000 && unit < UNITS.length - 1; unit++) value /= 1_000;
  const rounded = Math.round(value * 10) / 10;
  return `${unit > 0 && rounded < 10 ? rounded.toFixed(1) : rounded.toFixed(0)} ${UNITS[unit]}`;
}

// Hash.

export const HASH_FLAGS: readonly Flag[] = [CLUSTER_FLAG, { name: 'rev', kind: 'number', fallback: '0' }];

export function* hashKv(cli: Cli): Task<void> {
  const found: { readonly endpoint: string; readonly hash: HashKvResponse }[] = [];
  let failure: Failure | undefined;
  for (const endpoint of yield* endpointsOf(cli)) {
    const answer = yield* cli.client([endpoint]).call({ type: 'hashKv', request: { revision: cli.flags.number('rev') } });
    if (!isError(answer)) found.push({ endpoint, hash: answer });
    else {
      failure = new Failure(EXIT.error, answer.text);
      cli.complain(`Failed to get the hash of endpoint ${endpoint} (${answer.text})`);
    }
  }
  if (cli.format === 'json') {
    const parts = found.map(({ endpoint, hash }) => `{"Endpoint":${jsonText(endpoint)},"HashKV":${toJson(HASH_KV_RESPONSE, hash)}}`);
    cli.line(`[${parts.join(',')}]`);
  } else if (cli.format === 'fields') {
    for (const { endpoint, hash } of found) {
      headerFields(cli, hash.header);
      field(cli, 'Endpoint', `"${endpoint}"`);
      field(cli, 'Hash', hash.hash);
      field(cli, 'HashRevision', hash.hashRevision);
      cli.line('');
    }
  } else {
    const rows = found.map(({ endpoint, hash }) => [endpoint, String(hash.hash), String(hash.hashRevision)]);
    printRows(cli, ['endpoint', 'hash', 'hash revision'], rows);
  }
  if (failure !== undefined) throw failure;
}

// Health.

interface Health {
  readonly endpoint: string;
  readonly took: string;
  /** Empty: it is well. */
  readonly error: string;
}

/** All at once, so that one that is down holds up no other. */
export function* health(cli: Cli): Task<void> {
  const found = yield* together((yield* endpointsOf(cli)).map((endpoint) => healthOf(cli, endpoint)));
  const rows = found.map(({ endpoint, took, error }) => [endpoint, String(error === ''), took, error]);
  if (cli.format === 'simple') for (const each of found) sayHealth(cli, each);
  else if (cli.format === 'json') {
    const parts = found.map(({ endpoint, took, error }) => {
      const rest = error === '' ? '' : `,"error":${jsonText(error)}`;
      return `{"endpoint":${jsonText(endpoint)},"health":${error === ''},"took":"${took}"${rest}}`;
    });
    cli.line(`[${parts.join(',')}]`);
  } else if (cli.format === 'fields') {
    for (const [endpoint = '', isWell = '', took = '', error = ''] of rows) {
      field(cli, 'Endpoint', `"${endpoint}"`);
      field(cli, 'Health', isWell);
      field(cli, 'Took', took);
      field(cli, 'Error', error);
      cli.line('');
    }
  } else printRows(cli, ['endpoint', 'health', 'took', 'error'], rows);
  if (found.some(({ error }) => error !== '')) throw new Failure(EXIT.error, 'unhealthy cluster');
}

function sayHealth(cli: Cli, { endpoint, took, error }: Health): void {
  if (error === '') cli.line(`${endpoint} is healthy: successfully committed proposal: took = ${took}`);
  else cli.complain(`${endpoint} is unhealthy: failed to commit proposal: ${error}`);
}

/** Whether it answers a read that needs the leader, and no alarm is on. */
function* healthOf(cli: Cli, endpoint: string): Task<Health> {
  const client = cli.client([endpoint]);
  const start = cli.process.world.now;
  const answer = yield* client.call({ type: 'range', request: make(RANGE_REQUEST, { key: 'health' }) });
  const took = `${cli.process.world.now - start}ms`;
  if (isError(answer)) return { endpoint, took, error: answer.text };
  const listed = yield* client.call({ type: 'alarm', request: { action: 'GET', alarm: 'NONE', memberId: 0n } });
  if (isError(listed)) return { endpoint, took, error: 'Unable to fetch the alarm list' };
  const active = listed.alarms.map(({ alarm }) => `${alarm} `).join('');
  return { endpoint, took, error: active === '' ? '' : `Active Alarm(s): ${active}` };
}

/** All at once; who is done first stands first. */
function* together<T>(tasks: readonly Task<T>[]): Task<readonly T[]> {
  let running = tasks.map((task) => new Running(task));
  const results: T[] = [];
  for (;;) {
    for (const each of running) {
      each.resume();
      if (each.result !== undefined) results.push(each.result.value);
    }
    running = running.filter(({ result }) => result === undefined);
    const left = running;
    if (left.length === 0) return results;
    yield () => left.some((each) => each.isReady());
  }
}

// One by one.

export function* defrag(cli: Cli): Task<void> {
  let hasFailed = false;
  for (const endpoint of yield* endpointsOf(cli)) {
    const start = cli.process.world.now;
    const answer = yield* cli.client([endpoint]).call({ type: 'defragment', request: {} });
    const took = `${cli.process.world.now - start}ms`;
    if (!isError(answer)) {
      cli.line(`Finished defragmenting etcd member[${endpoint}]. took ${took}`);
      cli.process.world.host?.notes.add('defragmentation');
    } else {
      hasFailed = true;
      cli.complain(`Failed to defragment etcd member[${endpoint}]. took ${took}. (${answer.text})`);
    }
  }
  if (hasFailed) throw new Failure(EXIT.error, '');
}

export function* listAlarms(cli: Cli): Task<void> {
  if (cli.args.length > 0) throw new Failure(EXIT.args, 'alarm list command accepts no arguments');
  print(cli, ALARMS, expectAnswer(yield* cli.client().call({ type: 'alarm', request: { action: 'GET', alarm: 'NONE', memberId: 0n } })));
}

/** Each alarm is taken from the member that raised it. */
export function* disarm(cli: Cli): Task<void> {
  if (cli.args.length > 0) throw new Failure(EXIT.args, 'alarm disarm command accepts no arguments');
  const client = cli.client();
  const listed = expectAnswer(yield* client.call({ type: 'alarm', request: { action: 'GET', alarm: 'NONE', memberId: 0n } }));
  const alarms = [];
  for (const each of listed.alarms) {
    const answer = yield* client.call({ type: 'alarm', request: { action: 'DEACTIVATE', ...each } });
    alarms.push(...expectAnswer(answer).alarms);
  }
  // The client puts the answers together, and gives them no header.
  const answer = { header: NO_HEADER, alarms };
  if (cli.format === 'json') cli.line(toJson(ALARM_RESPONSE, answer).replace(/"header":\{\},?/, ''));
  else print(cli, ALARMS, answer);
}

export function* moveLeader(cli: Cli): Task<void> {
  const [text = ''] = cli.args;
  if (cli.args.length !== 1) throw new Failure(EXIT.args, 'move-leader command needs 1 argument');
  const target = idOf(text, 'ParseUint', (problem) => problem);
  for (const endpoint of yield* endpointsOf(cli)) {
    const client = cli.client([endpoint]);
    const { leader, header } = expectAnswer(yield* client.call({ type: 'status', request: {} }));
    if (leader !== header.memberId) continue;
    expectAnswer(yield* client.call({ type: 'moveLeader', request: { target } }));
    if (cli.format === 'simple') return cli.line(`Leadership transferred from ${leader.toString(16)} to ${target.toString(16)}`);
    return cli.format === 'json' ? cli.line('{}') : refuseFormat(cli.format);
  }
  throw new Failure(EXIT.args, `no leader endpoint given at [${cli.endpoints.join(' ')}]`);
}
