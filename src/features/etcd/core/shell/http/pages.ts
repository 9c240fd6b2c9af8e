/** What a member answers to HTTP, on its port for clients and on the one for its peers. */
import { isError } from '../../api/errors.ts';
import { textOfBytes } from '../../bytes.ts';
import type { Client } from '../../client/client.ts';
import type { Member } from '../../replica/members.ts';
import { CLUSTER_VERSION, VERSION } from '../../server/config.ts';
import type { Task } from '../../server/task.ts';
import { RANGE_REQUEST } from '../../wire/requests.ts';
import { make } from '../../wire/schema.ts';

export interface Response {
  readonly status: number;
  readonly body: string;
}

type Page = (member: Client, query: URLSearchParams) => Task<Response>;

const ok = (body: string): Response => ({ status: 200, body });

const PEER_PAGES: Readonly<Record<string, Page>> = { '/version': version, '/members': members };
const CLIENT_PAGES: Readonly<Record<string, Page>> = {
  '/version': version,
  '/health': health,
  '/livez': (member, query) => probe(member, query, ['serializable_read']),
  '/readyz': (member, query) => probe(member, query, ['non_learner', 'data_corruption', 'serializable_read', 'linearizable_read']),
  '/metrics': metrics,
};

export function* answerPage(member: Client, port: 'client' | 'peer', method: string, url: string): Task<Response> {
  const [path = '', query = ''] = url.split('?');
  const page = (port === 'client' ? CLIENT_PAGES : PEER_PAGES)[path];
  if (page === undefined) return { status: 404, body: '404 page not found\n' };
  if (method !== 'GET' && page !== metrics) return { status: 405, body: 'Method Not Allowed\n' };
  return yield* page(member, new URLSearchParams(query));
}

// biome-ignore lint/correctness/useYield: it has nothing to wait for.
function* version(): Task<Response> {
  return ok(JSON.stringify({ etcdserver: VERSION, etcdcluster: CLUSTER_VERSION, storage: CLUSTER_VERSION }));
}

/** `?exclude=NOSPACE`: in spite of that alarm. */
function* health(member: Client, query: URLSearchParams): Task<Response> {
  const status = yield* member.call({ type: 'status', request: {} });
  const errors = isError(status) ? [status.text] : status.errors;
  const reasons = errors
    .map((error) => /alarm:(\w+)/.exec(error)?.[1])
    .filter((alarm) => alarm === undefined || !query.getAll('exclude').includes(alarm));
  if (reasons.length === 0) return ok(JSON.stringify({ health: 'true', reason: '' }));
  const reason = reasons[0] === undefined ? 'RAFT NO LEADER' : `ALARM ${reasons[0]}`;
  return { status: 503, body: `${JSON.stringify({ health: 'false', reason })}\n` };
}

/** Whether it is alive, or ready for clients; `?verbose`: by what. */
function* probe(member: Client, query: URLSearchParams, checks: readonly string[]): Task<Response> {
  const lines: string[] = [];
  let isWell = true;
  for (const check of checks) {
    const answer = yield* member.call({
      type: 'range',
      request: make(RANGE_REQUEST, { key: 'a', serializable: check !== 'linearizable_read' }),
    });
    isWell &&= !isError(answer);
    lines.push(isError(answer) ? `[-]${check} failed: ${answer.text}` : `[+]${check} ok`);
  }
  if (isWell) return ok(query.has('verbose') ? `${lines.join('\n')}\nok\n` : 'ok\n');
  return { status: 503, body: `${lines.join('\n')}\n` };
}

/** Of the many only those that this lab can tell. */
function* metrics(member: Client): Task<Response> {
  const status = yield* member.call({ type: 'status', request: {} });
  if (isError(status)) return { status: 503, body: `${status.text}\n` };
  const isLeader = status.leader === status.header.memberId;
  const values: readonly (readonly [string, string, number])[] = [
    ['etcd_server_has_leader', 'Whether or not a leader exists. 1 is existence, 0 is not.', Number(status.leader !== 0n)],
    ['etcd_server_is_leader', 'Whether or not this member is a leader. 1 if is, 0 otherwise.', Number(isLeader)],
    ['etcd_server_is_learner', 'Whether or not this member is a learner. 1 if is, 0 otherwise.', Number(status.isLearner)],
    ['etcd_server_quota_backend_bytes', 'Current backend storage quota size in bytes.', status.dbSizeQuota],
    ['etcd_mvcc_db_total_size_in_bytes', 'Total size of the underlying database physically allocated in bytes.', status.dbSize],
    ['etcd_mvcc_db_total_size_in_use_in_bytes', 'Total size of the underlying database logically in use in bytes.', status.dbSizeInUse],
  ];
  return ok(values.map(([name, help, value]) => `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${name} ${value}\n`).join(''));
}

function* members(member: Client): Task<Response> {
  const answer = yield* member.call({ type: 'memberList', request: { linearizable: false } });
  return ok(`[${isError(answer) ? '' : answer.members.map(memberJson).join(',')}]\n`);
}

/** On the peers' port ids stand first, and in small letters. */
function memberJson({ id, peerUrls, name, clientUrls, isLearner }: Member): string {
  const [peerURLs, clientURLs] = [peerUrls, clientUrls].map((urls) => urls.map(textOfBytes));
  const rest = { peerURLs, isLearner: isLearner || undefined, name: textOfBytes(name), clientURLs };
  return `{"id":${id},${JSON.stringify(rest).slice(1)}`;
}
