/** The HTTP pages of a member. They ask the server directly, so the checks for gRPC calls do not apply to them. */
import { NONE } from '#raft';
import type { PageRequest, PageResponse } from '../api/calls.ts';
import { textOfBytes } from '../bytes.ts';
import type { Member } from '../replica/members.ts';
import { CLUSTER_VERSION, VERSION } from './config.ts';
import type { Server } from './server.ts';
import type { Task } from './task.ts';

type Page = (server: Server, query: URLSearchParams) => Task<PageResponse> | PageResponse;
/** Returns why the check has failed. */
type Check = (server: Server) => Task<string | undefined> | string | undefined;

const ok = (body: string): PageResponse => ({ status: 200, body });
const unavailable = (body: string): PageResponse => ({ status: 503, body: `${body}\n` });

const LIVE: Readonly<Record<string, Check>> = { serializable_read: (server) => read(server, true) };
const READY: Readonly<Record<string, Check>> = {
  data_corruption: ({ replica }) => (replica.alarms.has('CORRUPT') ? 'alarm activated: CORRUPT' : undefined),
  serializable_read: (server) => read(server, true),
  linearizable_read: (server) => read(server, false),
  non_learner: ({ isLearner }) => (isLearner ? 'not supported for learner' : undefined),
};

const version: Page = () => ok(JSON.stringify({ etcdserver: VERSION, etcdcluster: CLUSTER_VERSION, storage: CLUSTER_VERSION }));
const members: Page = ({ replica }) => ok(`[${replica.members.all().map(memberJson).join(',')}]\n`);
const metrics: Page = (server) => ok(server.metrics.text(server));

const PAGES: Readonly<Record<PageRequest['port'], ReadonlyMap<string, Page>>> = {
  peer: new Map([
    ['/version', version],
    ['/members', members],
  ]),
  client: new Map([
    ['/version', version],
    ['/health', health],
    ['/metrics', metrics],
    ...probes('/livez', LIVE),
    ...probes('/readyz', READY),
  ]),
};

export function* page(server: Server, { port, method, url }: PageRequest): Task<PageResponse> {
  const [path = '', query = ''] = url.split('?');
  const found = PAGES[port].get(path);
  if (found === undefined) return { status: 404, body: '404 page not found\n' };
  if (method !== 'GET' && found !== metrics) return { status: 405, body: 'Method Not Allowed\n' };
  const response = found(server, new URLSearchParams(query));
  return 'status' in response ? response : yield* response;
}

/** `exclude=NOSPACE` ignores that alarm. `serializable=true` checks this member alone, without a leader or a quorum. */
function* health(server: Server, query: URLSearchParams): Task<PageResponse> {
  const reason = yield* unhealthyReason(server, query.getAll('exclude'), query.get('serializable') === 'true');
  server.metrics.counts[reason === '' ? 'healthSuccesses' : 'healthFailures'] += 1;
  const body = JSON.stringify({ health: String(reason === ''), reason });
  return reason === '' ? ok(body) : unavailable(body);
}

function* unhealthyReason(server: Server, excluded: readonly string[], isSerializable: boolean): Task<string> {
  const raised = server.replica.alarms.get().find(({ alarm }) => !excluded.includes(alarm));
  if (raised !== undefined) return `ALARM ${raised.alarm}`;
  if (!isSerializable && server.raw.lead === NONE) return 'RAFT NO LEADER';
  const error = yield* read(server, isSerializable);
  return error === undefined ? '' : `RANGE ERROR:${error}`;
}

function* read(server: Server, isSerializable: boolean): Task<string | undefined> {
  const error = isSerializable ? undefined : yield* server.linearize();
  yield* server.unlocked();
  return error?.text;
}

/** The page that runs all checks but those in `exclude=`, and one page for each check. */
function probes(path: string, checks: Readonly<Record<string, Check>>): readonly (readonly [string, Page])[] {
  const all = Object.entries(checks);
  const included = (query: URLSearchParams) => all.filter(([name]) => !query.getAll('exclude').includes(name));
  return [
    [path, (server, query) => probe(server, query, included(query))],
    ...all.map((check): [string, Page] => [`${path}/${check[0]}`, (server, query) => probe(server, query, [check])]),
  ];
}

function* probe(server: Server, query: URLSearchParams, checks: readonly (readonly [string, Check])[]): Task<PageResponse> {
  let report = '';
  let hasFailed = false;
  for (const [name, check] of checks) {
    const result = check(server);
    const error = typeof result === 'object' ? yield* result : result;
    hasFailed ||= error !== undefined;
    report += error === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${error}\n`;
  }
  return hasFailed ? unavailable(report) : ok(`${query.has('verbose') ? report : ''}ok\n`);
}

/** The ID has 64 bits, so it is not passed through `JSON.stringify`. */
function memberJson({ id, peerUrls, name, clientUrls, isLearner }: Member): string {
  const [peerURLs, clientURLs] = [peerUrls, clientUrls].map((urls) => (urls.length === 0 ? undefined : urls.map(textOfBytes)));
  const rest = { peerURLs, isLearner: isLearner || undefined, name: textOfBytes(name) || undefined, clientURLs };
  return `{"id":${id},${JSON.stringify(rest).slice(1)}`;
}
