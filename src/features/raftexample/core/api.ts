/** Maps a request to raftexample's HTTP API onto commands. */
import { type Command, type Frame, type HttpExchange, LIMITS, nodeOf } from '#sim';
import { type CurlProblem, type HttpRequest, parseCurl } from './curl.ts';

/** Commands, whose frame then holds the response; or the response to a request that changes nothing. */
type Handling =
  { readonly commands: readonly [Command, ...Command[]] } | { readonly response: string; readonly needsId?: true } | CurlProblem;

export function handleLine(line: string, { nodes }: Pick<Frame, 'nodes'>): Handling {
  const request = parseCurl(line);
  if ('problem' in request) return request;
  const { node, method, path: key, body: value } = request;
  const server = nodeOf(nodes, node);
  if (server?.health !== 'up') return { problem: 'down', detail: `${node}` };
  if (server.paused) return { problem: 'paused', detail: `${node}` };
  if (method === 'POST' || method === 'DELETE') return changeMembers(request, nodes.length);
  if (method !== 'PUT' && method !== 'GET') return { response: '405 Method Not Allowed (Allow: PUT, GET, POST, DELETE)' };
  if (key === '' || Math.max(key.length, value.length) > LIMITS.text) return { problem: 'length', detail: `${LIMITS.text}` };
  return { commands: [{ type: 'request', node, op: method === 'PUT' ? { type: 'put', key, value } : { type: 'get', key } }] };
}

function changeMembers({ node, method, path }: HttpRequest, machines: number): Handling {
  const nodeId = parseId(path);
  if (nodeId === undefined) return { response: `400 Bad Request: Failed on ${method}`, needsId: true };
  if (nodeId < 1 || nodeId > LIMITS.machines) return { problem: 'id', detail: `${LIMITS.machines}` };
  const type = method === 'POST' ? 'ConfChangeAddNode' : 'ConfChangeRemoveNode';
  const change: Command = { type: 'conf-change', node, changes: [{ type, nodeId }], transition: 'ConfChangeTransitionAuto', v1: true };
  return { commands: method === 'POST' && nodeId === machines + 1 ? [{ type: 'add-machine' }, change] : [change] };
}

/** Reads an unsigned 64-bit integer with Go's prefixes, where a leading zero means octal. */
function parseId(text: string): number | undefined {
  if (!/^(?:[1-9]\d*|0[0-7]*|0o[0-7]+|0b[01]+|0x[\da-f]+)$/i.test(text)) return undefined;
  const id = BigInt(text.replace(/^0(?=\d)/, '0o'));
  return id === BigInt.asUintN(64, id) ? Number(id) : undefined;
}

/** Returns undefined for a request without a response. */
export function responseLine({ status, value }: HttpExchange): string | undefined {
  return { 0: undefined, 200: `200 OK: ${value}`, 204: '204 No Content', 404: '404 Not Found: Failed to GET' }[status];
}
