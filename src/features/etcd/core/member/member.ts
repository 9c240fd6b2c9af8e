/** A whole etcd member as a machine of the simulation runs it: the server, a terminal on the machine, and its calls to other members. */

import type {
  Application,
  ClientRequest,
  EndpointOutcome,
  EtcdOptions,
  PairChange,
  ServerView,
  StateMachine,
  Surroundings,
  TerminalOp,
} from '#node';
import { decodeRequest, endpointTried } from '#node';
import type { ConfChangeSingle, ConfChangeV2, Index, Message, NodeId, Peer, ReadState } from '#raft';
import { textOfBytes } from '../bytes.ts';
import type { Client } from '../client/client.ts';
import { encodeContext } from '../replica/members.ts';
import { DEFAULTS, type ServerConfig } from '../server/config.ts';
import { contextOf, Server } from '../server/server.ts';
import type { Task } from '../server/task.ts';
import type { World } from '../shell/world.ts';
import { encodeEntry } from '../wire/entry.ts';
import { callOf, entryOf, resultOf } from './acts.ts';
import { clusterOf, foundingId, nameOf, nodeAt, type Port, urlOf } from './addresses.ts';
import { Calls } from './calls.ts';
import { Shown } from './shown.ts';
import { Terminal } from './terminal.ts';

/** Milliseconds after which a member looks again whether something that it waits for has come: soon after something happened, later more rarely. */
const PAUSE = { shortest: 20, longest: 100 } as const;
/** What a command does without waiting for anybody is done in so many rounds, at once. */
const ROUNDS = 8;
/** As often it looks for leases that have ended. */
const LEASES = 500;
const HOUR = 3_600_000;
/** Entries that a read index asked for by the server is known by have 8 bytes; those of buttons 4. */
const CONTEXT_BYTES = 8;

type ClientApplied = ReturnType<StateMachine['apply']>;

export class EtcdMember implements Application, World {
  private readonly surroundings: Surroundings;
  private readonly options: EtcdOptions;
  private readonly server: Server;
  private readonly calls: Calls;
  private readonly terminal: Terminal;
  private readonly shown: Shown;
  private ticks = 0;
  /** When something last happened here, in milliseconds. */
  private activeAt = 0;
  /** How often something has. */
  private stirred = 0;
  /** Since when a connection stands to whom. */
  private readonly connections = new Map<NodeId, number>();
  /** As it was told last. */
  private connected: readonly NodeId[] = [];
  private changes = new Map<string, string | null>();
  private isReset = true;

  constructor(surroundings: Surroundings, options: EtcdOptions) {
    this.surroundings = surroundings;
    this.options = options;
    const { raw, out, seed } = surroundings;
    const peers = {
      ask: <T extends Parameters<Client['call']>[0]>(node: NodeId, call: T) => this.ask(node, call),
      connectedSince: (node: NodeId) => this.connections.get(node),
    };
    this.server = new Server(this.config(), raw, peers as ConstructorParameters<typeof Server>[2], 0, seed);
    this.calls = new Calls({
      id: raw.id,
      server: this.server,
      tasks: this.server.tasks,
      connection: (node) => this.connections.get(node),
      send: (message) => out.messages.push(message),
    });
    this.terminal = new Terminal(this, (fact) => out.facts.push(fact));
    this.shown = new Shown(this.server);
  }

  private config(): ServerConfig {
    const { id, initial, electionTick } = this.surroundings.config;
    const { quota, retention, tick } = this.options;
    const members = () => this.server?.replica.members;
    return {
      ...DEFAULTS,
      // Who joins later has the id that it was added with, and hears it from the log.
      get id() {
        return members()?.byNode(id)?.id ?? foundingId(id);
      },
      clusterId: clusterOf(initial.voters),
      name: nameOf(id),
      clientUrls: [urlOf(id, 'client')],
      electionTimeout: (electionTick * tick) / 1_000,
      quota,
      autoCompaction: { mode: 'periodic', retention },
    };
  }

  /** Something has happened here. */
  private stir(): void {
    this.activeAt = this.now;
    this.stirred += 1;
  }

  // Time.

  get now(): number {
    return Math.floor((this.ticks * this.options.tick) / 1_000);
  }

  pass(ticks: number, connected: readonly NodeId[]): void {
    this.ticks += ticks;
    if (connected === this.connected) return;
    this.connected = connected;
    for (const node of [...this.connections.keys()]) {
      if (connected.includes(node)) continue;
      this.connections.delete(node);
      this.calls.forget(node);
    }
    // Two connections to the same member never begin at the same moment.
    for (const node of connected) if (!this.connections.has(node)) this.connections.set(node, this.now);
  }

  resume(): void {
    for (let round = 0; round < (this.terminal.isBusy ? ROUNDS : 1); round++) {
      const hasServed = this.server.resume(this.now);
      this.calls.resume();
      const done = this.terminal.resume();
      if (done === 'spoken') this.stir();
      if (!hasServed && done === 'nothing') break;
    }
  }

  wakeIn(): number {
    const { server, terminal, now } = this;
    const waits = [];
    if (terminal.isBusy || server.isBusy) waits.push(Math.min(PAUSE.longest, Math.max(PAUSE.shortest, (now - this.activeAt) >> 2)));
    if (server.isLeader && server.replica.leases.all().length > 0) waits.push(LEASES - (now % LEASES));
    if (this.options.retention > 0) waits.push(Math.min(this.options.retention, HOUR) / 10);
    return waits.length === 0 ? 0 : Math.max(1, Math.ceil((Math.min(...waits) * 1_000) / this.options.tick));
  }

  // Others.

  hear(message: Message): void {
    this.stir();
    this.calls.hear(message);
  }

  type(op: TerminalOp): void {
    this.stir();
    this.terminal.type(op);
  }

  connect(address: string, port: Port = 'client'): Client | undefined {
    const { id } = this.surroundings.raw;
    const node = nodeAt(address, port, id);
    return node === undefined ? undefined : this.calls.to(node);
  }

  tried(address: string, call: string, outcome: EndpointOutcome): void {
    const { raw, out } = this.surroundings;
    out.facts.push(endpointTried(nodeAt(address, 'client', raw.id) ?? 0, call, outcome));
  }

  private *ask(node: NodeId, call: Parameters<Client['call']>[0]): Task<unknown> {
    const other = this.calls.to(node);
    return other && (yield* other.call(call));
  }

  // The log.

  entryOf({ call, op }: ClientRequest): Uint8Array {
    return encodeEntry(BigInt(call), entryOf(op));
  }

  apply(data: Uint8Array | undefined, index: Index): ClientApplied {
    this.stir();
    const applied = this.server.apply(data, index);
    if (applied === undefined) return undefined;
    for (const { kv, isDeletion } of applied.changes) this.changes.set(textOfBytes(kv.key), isDeletion ? null : textOfBytes(kv.value));
    const call = callOf(applied.id);
    const op = call === 0 || data === undefined ? undefined : decodeRequest(data)?.op;
    return op && { call, op, result: resultOf(applied, index), repeated: false };
  }

  applyConfChange(change: ConfChangeV2, index: Index): boolean {
    this.stir();
    return this.server.applyConfChange(change, index) === undefined;
  }

  confirmReads(states: readonly ReadState[]): void {
    for (const { index, requestCtx } of states) {
      if (requestCtx.length === CONTEXT_BYTES) this.server.confirmRead(contextOf(requestCtx), index);
    }
  }

  founders(): readonly Peer[] {
    return this.surroundings.config.initial.voters.map((id) => ({ id, context: this.contextFor(id, false) }));
  }

  contextOf([change]: readonly ConfChangeSingle[]): Uint8Array {
    const isLearner = change?.type === 'ConfChangeAddLearnerNode';
    const node = change?.nodeId ?? 0;
    const known = this.server.replica.members.byNode(node);
    const isPromotion = change?.type === 'ConfChangeAddNode' && known?.isLearner === true;
    return known === undefined
      ? this.contextFor(node, isLearner)
      : encodeContext({ id: known.id, peerUrls: known.peerUrls, isLearner, isPromotion });
  }

  private contextFor(node: NodeId, isLearner: boolean): Uint8Array {
    return encodeContext({ id: foundingId(node), peerUrls: [urlOf(node, 'peer')], name: nameOf(node), isLearner });
  }

  get view(): ServerView {
    return this.shown.at(this.now, this.stirred);
  }

  // The table that the page shows.

  get(key: string): string | null {
    const found = this.server.replica.store.get(key);
    return found === undefined ? null : textOfBytes(found.value);
  }

  encode(): Uint8Array {
    return this.server.replica.encode();
  }

  restore(data: Uint8Array | undefined): boolean {
    if (data === undefined || !this.server.restore(data)) return false;
    this.changes = new Map();
    for (const { key, value } of this.server.replica.store.range({ key: '\0', rangeEnd: '\0' }))
      this.changes.set(textOfBytes(key), textOfBytes(value));
    this.isReset = true;
    return true;
  }

  takeChanges(): { readonly pairs: readonly PairChange[]; readonly reset: boolean } | undefined {
    if (this.changes.size === 0 && !this.isReset) return undefined;
    const taken = { pairs: [...this.changes].map(([key, value]) => ({ key, value })), reset: this.isReset };
    this.changes = new Map();
    this.isReset = false;
    return taken;
  }
}
