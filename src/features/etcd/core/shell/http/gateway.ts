/** etcd's JSON gateway: each call at a path of its own, bytes in base64. */
import type { Call, Calls, CallType } from '../../api/calls.ts';
import { ERROR_CODES, type EtcdError, isError } from '../../api/errors.ts';
import type { Client } from '../../client/client.ts';
import type { Task } from '../../server/task.ts';
import { fromJson, JsonProblem, toJson } from '../../wire/json.ts';
import * as requests from '../../wire/requests.ts';
import * as responses from '../../wire/responses.ts';
import { type AnySchema, bool, int, int64, type Schema, schema } from '../../wire/schema.ts';
import type { Process } from '../world.ts';
import type { Response } from './pages.ts';
import { STREAMS } from './streams.ts';

/** What curl shows. */
type Handler = (client: Client, body: unknown) => Task<string | EtcdError>;

function call<T extends CallType>(type: T, request: Schema<Calls[T][0]>, response: AnySchema): Handler {
  return function* (client, body) {
    const answer = yield* client.call({ type, request: fromJson(request, body) } as Call<T>);
    return isError(answer) ? answer : toJson(response, answer, { form: 'gateway' });
  };
}

const NOTHING: Schema<object> = schema({});
const LEASE: Schema<{ readonly id: bigint }> = schema({ id: int64(1, 'ID') });
const LEASE_AND_KEYS: Schema<{ readonly id: bigint; readonly keys: boolean }> = schema({ id: int64(1, 'ID'), keys: bool(2) });
const REVISION: Schema<{ readonly revision: number }> = schema({ revision: int(1) });
const MEMBER_LIST: Schema<{ readonly linearizable: boolean }> = schema({ linearizable: bool(1) });

const revoke = call('leaseRevoke', requests.LEASE_REVOKE_REQUEST, responses.HEADER_RESPONSE);
const timeToLive = call('leaseTimeToLive', LEASE_AND_KEYS, responses.LEASE_TIME_TO_LIVE_RESPONSE);
const leases: Handler = function* (client) {
  const answer = yield* client.call({ type: 'leaseLeases', request: {} });
  if (isError(answer)) return answer;
  return toJson(responses.LEASES_RESPONSE, { header: answer.header, leases: answer.leases.map((id) => ({ id })) }, { form: 'gateway' });
};

const status: Handler = function* (client, body) {
  const answer = yield* call('status', NOTHING, responses.STATUS_RESPONSE)(client, body);
  // There are no downgrades here: the field is there, and empty.
  return typeof answer === 'string' ? answer.replace(/}$/, ',"downgradeInfo":{}}') : answer;
};

const NO_LEADER_GIVEN: EtcdError = { code: 'Unknown', text: '"leader" field must be provided' };

/** A call by whichever node leads, who must say so. */
function ofLeader(handle: Handler): Handler {
  return (client, body) => (typeof body === 'object' && body !== null && 'leader' in body ? handle(client, body) : refuse(NO_LEADER_GIVEN));
}

// biome-ignore lint/correctness/useYield: it has nothing to wait for.
function* refuse(error: EtcdError): Task<EtcdError> {
  return error;
}

const PATHS: Readonly<Record<string, Handler>> = {
  'kv/range': call('range', requests.RANGE_REQUEST, responses.RANGE_RESPONSE),
  'kv/put': call('put', requests.PUT_REQUEST, responses.PUT_RESPONSE),
  'kv/deleterange': call('deleteRange', requests.DELETE_RANGE_REQUEST, responses.DELETE_RANGE_RESPONSE),
  'kv/txn': call('txn', requests.TXN_REQUEST, responses.TXN_RESPONSE),
  'kv/compaction': call('compaction', requests.COMPACTION_REQUEST, responses.HEADER_RESPONSE),
  'lease/grant': call('leaseGrant', requests.LEASE_GRANT_REQUEST, responses.LEASE_GRANT_RESPONSE),
  'lease/revoke': revoke,
  'kv/lease/revoke': revoke,
  'lease/timetolive': timeToLive,
  'kv/lease/timetolive': timeToLive,
  'lease/leases': leases,
  'kv/lease/leases': leases,
  'lease/keepalive': function* (client, body) {
    const answer = yield* call('leaseKeepAlive', LEASE, responses.LEASE_GRANT_RESPONSE)(client, body);
    return typeof answer === 'string' ? `{"result":${answer}}\n` : answer;
  },
  'maintenance/status': status,
  'maintenance/alarm': call('alarm', requests.ALARM_REQUEST, responses.ALARM_RESPONSE),
  'maintenance/defragment': call('defragment', NOTHING, NOTHING),
  'maintenance/hashkv': call('hashKv', REVISION, responses.HASH_KV_RESPONSE),
  'maintenance/transfer-leadership': call('moveLeader', requests.MOVE_LEADER_REQUEST, NOTHING),
  'cluster/member/list': call('memberList', MEMBER_LIST, responses.MEMBERS_RESPONSE),
  'cluster/member/add': call('memberAdd', requests.MEMBER_ADD_REQUEST, responses.MEMBER_ADD_RESPONSE),
  'cluster/member/update': call('memberUpdate', requests.MEMBER_UPDATE_REQUEST, responses.MEMBERS_RESPONSE),
  'cluster/member/remove': call('memberRemove', requests.MEMBER_REQUEST, responses.MEMBERS_RESPONSE),
  'cluster/member/promote': call('memberPromote', requests.MEMBER_REQUEST, responses.MEMBERS_RESPONSE),
  'lock/lock': call('lock', requests.LOCK_REQUEST, responses.LOCK_RESPONSE),
  'lock/unlock': call('unlock', requests.UNLOCK_REQUEST, responses.HEADER_RESPONSE),
  'election/campaign': call('campaign', requests.CAMPAIGN_REQUEST, responses.CAMPAIGN_RESPONSE),
  'election/proclaim': ofLeader(call('proclaim', requests.PROCLAIM_REQUEST, responses.HEADER_RESPONSE)),
  'election/leader': call('leader', requests.LEADER_REQUEST, responses.LEADER_RESPONSE),
  'election/resign': ofLeader(call('resign', requests.RESIGN_REQUEST, responses.HEADER_RESPONSE)),
};

/** A call at `/v3/PATH`. */
export function* answerGateway(process: Process, client: Client, method: string, path: string, body: string): Task<Response> {
  const stream = STREAMS[path];
  const handle: Handler | undefined = stream === undefined ? PATHS[path] : (_, given) => stream(process, client, given);
  if (handle === undefined) return { status: 404, body: errorBody(5, 'Not Found') };
  if (method !== 'POST') return { status: 501, body: errorBody(12, 'Method Not Allowed') };
  try {
    const given = parse(body);
    const answer = yield* handle(client, given);
    if (typeof answer === 'string') return { status: 200, body: answer };
    const { status, body: told } = responseOf(answer);
    return { status, body: stream === undefined ? told : `{"error":${told}}\n` };
  } catch (error) {
    if (error instanceof JsonProblem) return responseOf({ code: 'InvalidArgument', text: problemText(error, body) });
    throw error;
  }
}

function parse(body: string): unknown {
  try {
    return body === '' ? {} : (JSON.parse(body) as unknown);
  } catch {
    throw new JsonProblem(
      /^\s*["[{]/.test(body) ? 'unexpected EOF' : `invalid character '${body.trim()[0]}' looking for beginning of value`,
      '',
    );
  }
}

/** With the place of the value, as protocol buffers tell it. */
function problemText({ message, field }: JsonProblem, body: string): string {
  if (field === '') return message;
  const start = field === undefined ? undefined : new RegExp(placeOf(field, message.replace(/^[^:]*: /, ''))).exec(body);
  const at = body.slice(0, (start?.index ?? 0) + (start?.[0].length ?? 0)).split('\n');
  const place = `(line ${at.length}:${(at.at(-1)?.length ?? 0) + 1})`;
  return field === undefined ? `proto: syntax error ${place}: ${message}` : `proto: ${place}: ${message}`;
}

/** An expression for all up to that value of that field, or up to the first of a list. */
function placeOf(field: string, value: string): string {
  const other = field.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  return `"(?:${field}|${other})"\\s*:\\s*\\[?(?=${value.replace(/[^\w]/g, '\\$&')})`;
}

const STATUSES: Readonly<Record<EtcdError['code'], number>> = {
  Unknown: 500,
  InvalidArgument: 400,
  DeadlineExceeded: 504,
  NotFound: 404,
  ResourceExhausted: 429,
  FailedPrecondition: 400,
  OutOfRange: 400,
  Unavailable: 503,
  DataLoss: 500,
};

function responseOf({ code, text }: EtcdError): Response {
  return { status: STATUSES[code], body: errorBody(ERROR_CODES[code], text) };
}

function errorBody(code: number, message: string): string {
  return JSON.stringify({ code, message });
}
