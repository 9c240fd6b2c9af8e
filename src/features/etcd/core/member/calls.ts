/**
 * What members ask each other beside Raft: a follower that needs the leader's word on a lease, a terminal whose endpoint is another member. A
 * question, its answer and each thing that a watch tells are a message of the simulated network.
 */
import { latin1Bytes, latin1Text } from '#common';
import { type Message, message, type NodeId } from '#raft';
import type { Answer, Call, CallType } from '../api/calls.ts';
import type { EtcdError } from '../api/errors.ts';
import { bytesOfText, textOfBytes } from '../bytes.ts';
import type { Client, Watching } from '../client/client.ts';
import type { Server } from '../server/server.ts';
import { type Task, untilLate } from '../server/task.ts';
import type { WatchRequest, WatchResponse, WatchStream } from '../server/watches.ts';

type CallMessage =
  | { readonly type: 'call'; readonly id: number; readonly call: Call }
  | { readonly type: 'answer'; readonly id: number; readonly answer: Answer }
  | { readonly type: 'watch'; readonly id: number; readonly request: WatchRequest }
  | { readonly type: 'told'; readonly id: number; readonly response: WatchResponse }
  | { readonly type: 'leaderless' | 'refused'; readonly id: number }
  | { readonly type: 'close'; readonly id: number };

/** A watch at another member. */
interface Watched {
  readonly send: (response: WatchResponse) => void;
  isLeaderless: boolean;
  isRefused: boolean;
}

/** A watch that another member has here. */
interface Served {
  readonly stream: WatchStream;
  readonly to: NodeId;
  readonly id: number;
  readonly isLeaderless: () => boolean;
  isTold: boolean;
}

const CONNECTION_LOST: EtcdError = { code: 'Unavailable', text: 'error reading from server: EOF' };

interface Host {
  readonly id: NodeId;
  /** Undefined while no process runs. */
  server(): Server | undefined;
  /** Numbers the connections to another member: it changes when one ends. Undefined: none stands. */
  connection(node: NodeId): number | undefined;
  send(message: Message): void;
}

export class Calls {
  private readonly host: Host;
  private nextId = 1;
  private readonly answers = new Map<number, Answer>();
  private readonly watching = new Map<number, Watched>();
  private readonly streams = new Map<string, Served>();

  constructor(host: Host) {
    this.host = host;
  }

  /** Undefined: no connection stands. */
  to(node: NodeId): Client | undefined {
    if (node === this.host.id) return this.own();
    return this.host.connection(node) === undefined ? undefined : this.other(node);
  }

  hear({ from, context }: Message): void {
    const said = context && read(context);
    if (said === undefined) return;
    const server = this.host.server();
    switch (said.type) {
      case 'call':
        server?.tasks.start(this.answer(server, from, said.id, said.call));
        return;
      case 'answer':
        if (this.answers.has(said.id)) this.answers.set(said.id, said.answer);
        return;
      case 'watch': {
        if (server === undefined) return;
        if (server.isLearner) return this.say(from, { type: 'refused', id: said.id });
        const stream = server.openStream((response) => this.say(from, { type: 'told', id: said.id, response }));
        const served = { stream, to: from, id: said.id, isLeaderless: server.leaderless(), isTold: false };
        this.streams.set(`${from} ${said.id}`, served);
        return stream.create(said.request);
      }
      case 'told':
        return this.watching.get(said.id)?.send(said.response);
      case 'leaderless': {
        const watched = this.watching.get(said.id);
        if (watched !== undefined) watched.isLeaderless = true;
        return;
      }
      case 'refused': {
        const watched = this.watching.get(said.id);
        if (watched !== undefined) watched.isRefused = true;
        return;
      }
      case 'close': {
        const served = this.streams.get(`${from} ${said.id}`);
        if (served !== undefined) server?.closeStream(served.stream);
        this.streams.delete(`${from} ${said.id}`);
        return;
      }
    }
  }

  /** Tells those who watch here once that the leader is gone. */
  resume(): void {
    for (const served of this.streams.values()) {
      if (served.isTold || !served.isLeaderless()) continue;
      served.isTold = true;
      this.say(served.to, { type: 'leaderless', id: served.id });
    }
  }

  /** Who is gone hears no watch any more. */
  forget(node: NodeId): void {
    for (const [key, { stream }] of this.streams) {
      if (!key.startsWith(`${node} `)) continue;
      this.host.server()?.closeStream(stream);
      this.streams.delete(key);
    }
  }

  /** The process has ended, and its watches with it. */
  closeStreams(): void {
    this.streams.clear();
  }

  private own(): Client | undefined {
    const server = this.host.server();
    if (server === undefined) return undefined;
    const isBroken = () => this.host.server() !== server;
    return {
      *call(call) {
        return (isBroken() ? undefined : yield* untilLate(server.call(call), isBroken)) ?? CONNECTION_LOST;
      },
      watch: (request, send) => ({ ...server.watch(request, send), isBroken }),
    };
  }

  private other(node: NodeId): Client {
    const connection = this.host.connection(node);
    const isBroken = () => this.host.connection(node) !== connection;
    return {
      call: (call) => this.ask(node, call, isBroken),
      watch: (request, send) => this.watch(node, request, send, isBroken),
    };
  }

  private *ask<T extends CallType>(node: NodeId, call: Call<T>, isBroken: () => boolean): Task<Answer<T>> {
    if (isBroken()) return CONNECTION_LOST;
    const id = this.nextId++;
    this.answers.set(id, WAITING);
    this.say(node, { type: 'call', id, call: call as unknown as Call });
    try {
      for (;;) {
        const answer = this.answers.get(id) as Answer<T>;
        if (answer !== WAITING) return answer;
        if (isBroken()) return CONNECTION_LOST;
        yield () => this.answers.get(id) !== WAITING || isBroken();
      }
    } finally {
      this.answers.delete(id);
    }
  }

  private watch(node: NodeId, request: WatchRequest, send: (response: WatchResponse) => void, isBroken: () => boolean): Watching {
    const id = this.nextId++;
    const watched: Watched = { send, isLeaderless: false, isRefused: false };
    this.watching.set(id, watched);
    this.say(node, { type: 'watch', id, request });
    const close = () => {
      this.watching.delete(id);
      if (!isBroken()) this.say(node, { type: 'close', id });
    };
    return { close, isBroken, isRefused: () => watched.isRefused, isLeaderless: () => watched.isLeaderless };
  }

  private *answer(server: Server, to: NodeId, id: number, call: Call): Task<void> {
    const answer = yield* server.call(call);
    this.say(to, { type: 'answer', id, answer });
  }

  private say(to: NodeId, said: CallMessage): void {
    this.host.send(message('gRPC', { to, from: this.host.id, context: written(said) }));
  }
}

const WAITING: EtcdError = { code: 'Unknown', text: 'no answer yet' };

/** JSON, with the whole numbers of 64 bits that it lacks. */
function written(said: CallMessage): Uint8Array {
  const text = JSON.stringify(said, (_, value: unknown) => (typeof value === 'bigint' ? { int64: String(value) } : value));
  return latin1Bytes(bytesOfText(text));
}

/** Other members of the lab are the only ones who write it. */
function read(data: Uint8Array): CallMessage | undefined {
  const revive = (_: string, value: unknown) =>
    typeof value === 'object' && value !== null && 'int64' in value ? BigInt(String(value.int64)) : value;
  return JSON.parse(textOfBytes(latin1Text(data)), revive) as CallMessage;
}
