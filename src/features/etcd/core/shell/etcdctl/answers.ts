/** Prints what the store answered: as lines, as fields, as JSON or as bytes. */
import { latin1Bytes, latin1Text } from '#common';
import { quote } from '#raft';
import type {
  AlarmResponse,
  DeleteRangeResponse,
  KeyValue,
  PutResponse,
  RangeResponse,
  ResponseHeader,
  TxnResponse,
} from '../../api/responses.ts';
import { type Bytes, bytesOfText } from '../../bytes.ts';
import type { WatchResponse } from '../../server/watches.ts';
import { toJson } from '../../wire/json.ts';
import {
  ALARM_RESPONSE,
  DELETE_RANGE_RESPONSE,
  EVENT,
  PUT_RESPONSE,
  RANGE_RESPONSE,
  TXN_RESPONSE,
  WATCH_MESSAGE,
} from '../../wire/responses.ts';
import { encode, type Schema } from '../../wire/schema.ts';
import { type Cli, EXIT, Failure, type Format } from './cli.ts';

/** How one kind of answer is printed; formats that are missing are refused. */
interface Printer<T> {
  readonly schema?: Schema<T>;
  readonly simple: (cli: Cli, answer: T) => void;
  readonly fields?: (cli: Cli, answer: T) => void;
}

export function refuseFormat(format: Format): never {
  throw new Failure(EXIT.feature, `${format} not supported as output format`);
}

export function print<T extends object>(cli: Cli, { schema, simple, fields }: Printer<T>, answer: T): void {
  const { format } = cli;
  if (format === 'simple') simple(cli, answer);
  else if (format === 'fields' && fields !== undefined) fields(cli, answer);
  else if (format === 'json' && schema !== undefined) cli.line(bytesOfText(toJson(schema, answer)));
  else if (format === 'protobuf' && schema !== undefined) cli.process.stdout.write(latin1Text(encode(schema, answer)));
  else refuseFormat(format);
}

// As lines.

function keyValueLines(cli: Cli, { key, value }: KeyValue): void {
  const shown = cli.flags.is('hex') ? hexOf : (bytes: Bytes) => bytes;
  if (!cli.flags.is('print-value-only')) cli.line(shown(key));
  cli.line(shown(value));
}

function hexOf(bytes: Bytes): Bytes {
  return bytes.replace(/[\s\S]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`);
}

// As fields.

export function headerFields(cli: Cli, { clusterId, memberId, revision, raftTerm }: ResponseHeader): void {
  field(cli, 'ClusterID', clusterId);
  field(cli, 'MemberID', memberId);
  // Answers about members have none.
  if (revision !== 0) field(cli, 'Revision', revision);
  field(cli, 'RaftTerm', raftTerm);
}

export function field(cli: Cli, name: string, value: string | number | bigint | boolean): void {
  cli.line(`"${name}" : ${value}`);
}

export function quoted(bytes: Bytes): Bytes {
  return bytesOfText(quote(latin1Bytes(bytes)));
}

function keyValueFields(cli: Cli, prefix: string, kv: KeyValue): void {
  field(cli, `${prefix}Key`, quoted(kv.key));
  field(cli, `${prefix}CreateRevision`, kv.createRevision);
  field(cli, `${prefix}ModRevision`, kv.modRevision);
  field(cli, `${prefix}Version`, kv.version);
  field(cli, `${prefix}Value`, quoted(kv.value));
  field(cli, `${prefix}Lease`, kv.lease);
}

// Each kind of answer.

export const GET: Printer<RangeResponse> = {
  schema: RANGE_RESPONSE,
  simple: (cli, { kvs }) => {
    for (const kv of kvs) keyValueLines(cli, kv);
  },
  fields: (cli, { header, kvs, more, count }) => {
    headerFields(cli, header);
    for (const kv of kvs) keyValueFields(cli, '', kv);
    field(cli, 'More', more);
    field(cli, 'Count', count);
  },
};

export const PUT: Printer<PutResponse> = {
  schema: PUT_RESPONSE,
  simple: (cli, { prevKv }) => {
    cli.line('OK');
    if (prevKv !== undefined) keyValueLines(cli, prevKv);
  },
  fields: (cli, { header, prevKv }) => {
    headerFields(cli, header);
    if (prevKv !== undefined) keyValueFields(cli, 'Prev', prevKv);
  },
};

export const DELETE: Printer<DeleteRangeResponse> = {
  schema: DELETE_RANGE_RESPONSE,
  simple: (cli, { deleted, prevKvs }) => {
    cli.line(String(deleted));
    for (const kv of prevKvs) keyValueLines(cli, kv);
  },
  fields: (cli, { header, deleted, prevKvs }) => {
    headerFields(cli, header);
    field(cli, 'Deleted', deleted);
    for (const kv of prevKvs) keyValueFields(cli, 'Prev', kv);
  },
};

/** The answers within a txn, each as if it stood alone. */
function operations(cli: Cli, { responses }: TxnResponse, how: 'simple' | 'fields'): void {
  for (const { range, put, deleteRange } of responses) {
    if (how === 'simple') cli.line('');
    if (range) GET[how]?.(cli, range);
    if (put) PUT[how]?.(cli, put);
    if (deleteRange) DELETE[how]?.(cli, deleteRange);
  }
}

export const TXN: Printer<TxnResponse> = {
  schema: TXN_RESPONSE,
  simple: (cli, answer) => {
    cli.line(answer.succeeded ? 'SUCCESS' : 'FAILURE');
    operations(cli, answer, 'simple');
  },
  fields: (cli, answer) => {
    headerFields(cli, answer.header);
    field(cli, 'Succeeded', answer.succeeded);
    operations(cli, answer, 'fields');
  },
};

export const ALARMS: Printer<AlarmResponse> = {
  schema: ALARM_RESPONSE,
  simple: (cli, { alarms }) => {
    for (const { memberId, alarm } of alarms) cli.line(`memberID:${memberId} alarm:${alarm} `);
  },
  fields: (cli, { header, alarms }) => {
    headerFields(cli, header);
    for (const { memberId, alarm } of alarms) {
      field(cli, 'MemberID', memberId);
      field(cli, 'AlarmType', alarm);
      cli.line('');
    }
  },
};

export const NO_HEADER: ResponseHeader = { clusterId: 0n, memberId: 0n, revision: 0, raftTerm: 0 };

/** `header`: of the member that serves the watch; its events have their own revision. */
export function printWatch(cli: Cli, response: WatchResponse, header: ResponseHeader): void {
  const { events, revision, compactRevision, canceled } = response;
  // The client itself tells of a watch that the member has refused, and has no header for that.
  const isRefused = response.created && canceled;
  const own = isRefused ? NO_HEADER : { ...header, revision };
  if (cli.format === 'json') {
    const list = isRefused ? 'null' : `[${events.map((event) => toJson(EVENT, event)).join(',')}]`;
    cli.line(
      bytesOfText(
        `{"Header":${headerJson(own)},"Events":${list},"CompactRevision":${compactRevision},"Canceled":${canceled},"Created":false}`,
      ),
    );
    return;
  }
  if (cli.format === 'protobuf') {
    const message = { ...response, header: own, watchId: 0, created: false, cancelReason: '' };
    cli.process.stdout.write(latin1Text(encode(WATCH_MESSAGE, message)));
    return;
  }
  if (cli.format === 'table') refuseFormat(cli.format);
  const isSimple = cli.format === 'simple';
  if (!isSimple) headerFields(cli, own);
  for (const { type, kv, prevKv } of events) {
    if (isSimple) cli.line(type);
    else field(cli, 'Type', type);
    if (prevKv !== undefined) isSimple ? keyValueLines(cli, prevKv) : keyValueFields(cli, 'Prev', prevKv);
    if (isSimple) keyValueLines(cli, kv);
    else keyValueFields(cli, '', kv);
  }
}

export function headerJson(header: ResponseHeader): string {
  return toJson(PUT_RESPONSE, { header, prevKv: undefined }).slice('{"header":'.length, -1);
}
