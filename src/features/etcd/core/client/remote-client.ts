/**
 * A client with several endpoints, as etcd's own: each call goes to the next member that can be reached; what is tried
 * again, and what is not, depends on the call.
 */
import type { EndpointOutcome } from '#node';
import type { Answer, Call, CallType } from '../api/calls.ts';
import { ERRORS, type EtcdError, isError } from '../api/errors.ts';
import { type Task, type Tasks, untilLate, waitFor } from '../server/task.ts';
import type { WatchRequest, WatchResponse } from '../server/watches.ts';
import { messageSize } from '../wire/entry.ts';
import type { Client, Watching } from './client.ts';

/** Where the members are. */
interface Network {
  readonly now: number;
  connect(address: string, port?: 'client' | 'peer'): Client | undefined;
  tried?(address: string, call: string, outcome: EndpointOutcome): void;
}

interface Connected {
  readonly address: string;
  readonly member: Client;
}

const DEADLINE_EXCEEDED: EtcdError = { code: 'DeadlineExceeded', text: 'context deadline exceeded' };

/** Before a call is tried again, in milliseconds. */
const PAUSE = 25;

/** Calls that may have happened when no answer came, and must not happen twice. */
const ONCE: ReadonlySet<CallType> = new Set<CallType>([
  'put',
  'deleteRange',
  'txn',
  'compaction',
  'defragment',
  'memberAdd',
  'memberRemove',
  'memberUpdate',
  'memberPromote',
]);

/** The default `MaxCallSendMsgSize` of etcd's client, in bytes. */
const MAX_SENT = 2 * 1024 * 1024;

/** The client passes on an error of gRPC itself with its status. */
function withStatus({ code, text }: EtcdError): EtcdError {
  return { code, text: `rpc error: code = ${code} desc = ${text}` };
}

function refuseToSend({ type, request }: Call): EtcdError | undefined {
  const size = type === 'put' ? messageSize({ put: request }) : type === 'txn' ? messageSize({ txn: request }) : 0;
  if (size <= MAX_SENT) return undefined;
  return withStatus({ code: 'ResourceExhausted', text: `trying to send message larger than max (${size} vs. ${MAX_SENT})` });
}

/** Members answer clients on their peers' port too. Nobody here speaks TLS. Without a host it is this machine. */
function connected(network: Network, endpoint: string): Client | undefined {
  const [, scheme = 'http', given = ''] = /^(?:(\w+):\/\/)?([^/]*)/.exec(endpoint.trim()) ?? [];
  const address = given.replace(/^:/, 'localhost:');
  return scheme === 'http' ? (network.connect(address) ?? network.connect(address, 'peer')) : undefined;
}

export class RemoteClient implements Client {
  private readonly network: Network;
  private readonly endpoints: readonly string[];
  private readonly timeout: number;
  private readonly beside: Tasks;
  private next = 0;

  /** `timeout`: milliseconds that a call may take. `beside`: where watches are looked after. */
  constructor(network: Network, endpoints: readonly string[], timeout: number, beside: Tasks) {
    this.network = network;
    this.endpoints = endpoints;
    this.timeout = timeout;
    this.beside = beside;
  }

  *call<T extends CallType>(call: Call<T>): Task<Answer<T>> {
    const end = this.network.now + this.timeout;
    const isLate = () => this.network.now >= end;
    const look = this.looking(call.type);
    for (;;) {
      const found = yield* waitFor(look, isLate);
      if (found === undefined) return DEADLINE_EXCEEDED;
      const refused = refuseToSend(call as Call);
      if (refused !== undefined) return refused;
      const { member, address } = found;
      const answer = yield* untilLate(member.call(call), isLate);
      if (answer === undefined) return DEADLINE_EXCEEDED;
      if (!isError(answer)) return answer;
      if (answer.code === 'ResourceExhausted' && answer.text.startsWith('grpc: ')) return withStatus(answer);
      const isAgain = this.isTriedAgain(call.type, answer);
      if (isAgain || answer.code === 'Unavailable') this.tell(address, call.type, isAgain ? 'repeated' : 'given-up');
      if (!isAgain) return answer;
      yield* this.pause();
    }
  }

  private *pause(): Task<void> {
    const end = this.network.now + PAUSE;
    yield* waitFor(() => this.network.now >= end || undefined);
  }

  private isTriedAgain(type: CallType, error: EtcdError): boolean {
    if (error === ERRORS.notForLearners) return this.endpoints.length > 1;
    // Without a leader nothing was proposed, and the caller may still have time.
    return error.code === 'DeadlineExceeded' || (error.code === 'Unavailable' && !ONCE.has(type));
  }

  /** Looks for the next endpoint in turn that answers; while none does, it is told only once of each that it does not. */
  private looking(call: string): () => Connected | undefined {
    const silent = new Set<string>();
    return () => {
      for (let tries = 0; tries < this.endpoints.length; tries++) {
        const address = this.endpoints[this.next % this.endpoints.length] as string;
        this.next += 1;
        const member = connected(this.network, address);
        if (member !== undefined) {
          this.tell(address, call, 'asked');
          return { address, member };
        }
        if (!silent.has(address)) this.tell(address, call, 'unreachable');
        silent.add(address);
      }
      return undefined;
    };
  }

  /** Who has one endpoint has no way to tell of. */
  private tell(address: string, call: string, outcome: EndpointOutcome): void {
    if (this.endpoints.length > 1) this.network.tried?.(address, call, outcome);
  }

  /** A watch that breaks off is opened again, on another member, after the last event seen. */
  watch(request: WatchRequest, send: (response: WatchResponse) => void): Watching {
    const place: { watching?: Watching | undefined } = {};
    const running = this.beside.start(this.follow(request, send, place));
    return {
      close: () => running.end(),
      isBroken: () => false,
      isRefused: () => false,
      isLeaderless: () => place.watching?.isLeaderless() ?? false,
    };
  }

  private *follow(request: WatchRequest, send: (response: WatchResponse) => void, place: { watching?: Watching | undefined }): Task<void> {
    let { startRevision } = request;
    for (;;) {
      const found = yield* waitFor(this.looking('watch'));
      const watching = found?.member.watch({ ...request, startRevision }, (response) => {
        if (response.events.length > 0 || (response.created && startRevision === 0)) startRevision = response.revision + 1;
        send(response);
      });
      place.watching = watching;
      try {
        yield* waitFor(() => watching?.isBroken() || watching?.isRefused() || undefined);
      } finally {
        watching?.close();
      }
      // A learner may be promoted, and there may be other members.
      if (watching?.isRefused()) yield* this.pause();
    }
  }
}
