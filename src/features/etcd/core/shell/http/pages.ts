/** Requests an HTTP page of a member. */
import type { PageResponse } from '../../api/calls.ts';
import { isError } from '../../api/errors.ts';
import type { Client } from '../../client/client.ts';
import type { Task } from '../../server/task.ts';

export type Response = PageResponse;

const NO_V2 = 'the v2 API is not simulated, and etcd 3.6 has removed it; use /v3/ or etcdctl\n';

export function* answerPage(member: Client, port: 'client' | 'peer', method: string, url: string): Task<Response> {
  if (/^\/v2(\/|$)/.test(url)) return { status: 404, body: NO_V2 };
  const answer = yield* member.call({ type: 'page', request: { port, method, url } });
  return isError(answer) ? { status: 503, body: `${answer.text}\n` } : answer;
}
