/**
 * One etcd member above its Raft core: it answers calls, serves watches, and proposes what only time brings about.
 *
 * Whoever hosts it gives it what the core has committed and confirmed, and tells it the time. Times in milliseconds.
 */
import { latin1Text } from '#common';
import { type ConfChangeV2, type Index, NONE, type NodeId, type RawNode } from '#raft';
import type { Answer, Call, CallType } from '../api/calls.ts';
import { ERRORS, type EtcdError, isError } from '../api/errors.ts';
import type { ResponseHeader } from '../api/responses.ts';
import type { Bytes } from '../bytes.ts';
import type { Watching } from '../client/client.ts';
import { costOf } from '../replica/cost.ts';
import { type Applied, Replica } from '../replica/replica.ts';
import { type EntryRequest, encodeEntry } from '../wire/entry.ts';
import { Compactor } from './compactor.ts';
import { CLUSTER_VERSION, DEFAULT_QUOTA, GRPC_OVERHEAD, requestTimeout, type ServerConfig, shortestTtl } from './config.ts';
import { DatabaseFile } from './database-file.ts';
import { HANDLERS } from './handlers.ts';
import { Lessor } from './lessor.ts';
import { Metrics } from './metrics.ts';
import { type Task, Tasks, waitFor } from './task.ts';
import { type WatchPlace, type WatchRequest, type WatchResponse, WatchStream } from './watches.ts';

/** How a member reaches others beside Raft. */
export interface Peers {
  /** Another member answers in this one's place. Undefined: it cannot be reached. */
  ask<T extends CallType>(node: NodeId, call: Call<T>): Task<Answer<T> | undefined>;
  /** Since when the connection to it stands; undefined: it does not. */
  connectedSince(node: NodeId): number | undefined;
  /** The machine, and so the ID in the Raft core, for a new member. */
  machineFor(peerUrls: readonly Bytes[]): NodeId;
}

/** Commits of the database, and rounds for watches that are behind. */
const ROUND = 100;
/** How often a leader looks for leases that have ended. */
const LEASE_ROUND = 500;
/** Election timeouts without a leader after which watches are told. */
const LEADERLESS = 3;
/** Committed entries that may wait to be applied before writes are refused. */
const MAX_APPLY_GAP = 5_000;

export class Server {
  readonly config: ServerConfig;
  readonly raw: RawNode;
  readonly peers: Peers;
  readonly replica: Replica;
  readonly lessor: Lessor;
  readonly file = new DatabaseFile();
  readonly tasks = new Tasks();
  readonly compactor: Compactor;
  readonly metrics = new Metrics();
  /** The revisions of the writes that were acknowledged to clients since the view last took them. */
  readonly acknowledged: number[] = [];
  now: number;
  /** Defragmentation locks the database until this time. */
  lockedUntil = 0;
  /** When the present leader was first heard of. */
  leaderSince = 0;
  private leaderlessSince: number;
  private lead: NodeId = NONE;
  private readonly streams = new Set<WatchStream>();
  /** Entries that were proposed here, and what came of them. */
  private readonly proposed = new Map<bigint, Applied | undefined>();
  /** The same for configuration changes, by what they carry along. */
  private readonly changes = new Map<Bytes, { readonly refused: EtcdError | undefined } | undefined>();
  private readonly confirmed = new Map<number, Index>();
  private nextId: bigint;
  /** It has published its name and client URLs through the log. etcd serves no client before that. */
  isServing = false;

  /** `life`: differs between all lives of a member, so that no id comes twice. */
  constructor(config: ServerConfig, raw: RawNode, peers: Peers, now: number, life = now) {
    this.config = config;
    this.raw = raw;
    this.peers = peers;
    this.now = now;
    this.leaderlessSince = now;
    this.replica = new Replica({ shortestTtl: shortestTtl(config) });
    this.lessor = new Lessor(this.replica.leases);
    this.compactor = new Compactor(config.autoCompaction, now);
    this.nextId = ((config.id & 0xffffn) << 48n) | (BigInt(life) << 8n);
    this.tasks.start(this.introduce());
  }

  *call<T extends CallType>(call: Call<T>): Task<Answer<T>> {
    if (call.type !== 'page') yield* this.unlocked();
    const handle = HANDLERS[call.type] as unknown as (server: Server, request: Call<T>['request']) => Task<Answer<T>>;
    return yield* handle(this, call.request);
  }

  *unlocked(): Task<void> {
    yield* waitFor(() => this.now >= this.lockedUntil || undefined);
  }

  /** A client's stream of watches, as long as it is not closed. */
  openStream(send: (response: WatchResponse) => void): WatchStream {
    const stream = new WatchStream(this.replica.store, this.mostReceived, this.now, send, this.config.progressInterval);
    this.streams.add(stream);
    return stream;
  }

  /** A watch of its own, for a client that this member answers itself. */
  watch(request: WatchRequest, send: (response: WatchResponse) => void): Watching {
    const { isLearner } = this;
    const stream = this.openStream(send);
    if (isLearner) this.closeStream(stream);
    else stream.create(request);
    return { close: () => this.closeStream(stream), isBroken: () => false, isRefused: () => isLearner, isLeaderless: this.leaderless() };
  }

  /** For a watch that begins now: whether it has no leader, from the beginning or for a while. */
  leaderless(): () => boolean {
    const isRefused = this.raw.lead === NONE;
    return () => isRefused || (this.raw.lead === NONE && this.now - this.leaderlessSince >= LEADERLESS * this.config.electionTimeout);
  }

  closeStream(stream: WatchStream): void {
    this.streams.delete(stream);
  }

  get watches(): readonly WatchPlace[] {
    return this.streams.size === 0 ? NONE_WATCHED : [...this.streams].flatMap(({ places }) => places);
  }

  // What the host gives it.

  /** An ordinary entry is committed; gives what it did. */
  apply(data: Uint8Array | undefined, index: Index): Applied | undefined {
    // A leader's first entry: all before it is applied.
    if ((data === undefined || data.length === 0) && this.isLeader) this.lessor.promote(this.now, this.config.electionTimeout);
    const applied = this.replica.apply(data, index);
    if (applied === undefined) return undefined;
    const { id, request, changes } = applied;
    if (this.proposed.has(id)) this.proposed.set(id, applied);
    for (const lease of [request.leaseGrant, request.leaseRevoke]) if (lease) this.lessor.follow(lease.id, this.now);
    this.metrics.applied(changes);
    this.file.write(changes);
    if (request.compaction && !isError(applied.answer)) this.file.compact(new Set(this.replica.store.changesFrom(0)));
    if (changes.length > 0) for (const stream of this.streams) stream.notify(changes);
    return applied;
  }

  applyConfChange(change: ConfChangeV2, index: Index): EtcdError | undefined {
    const refused = this.replica.applyConfChange(change, index);
    const context = latin1Text(change.context ?? new Uint8Array());
    if (this.changes.has(context)) this.changes.set(context, { refused });
    return refused;
  }

  /** The leader has sent its whole state in the place of entries. False if the bytes are no such state. */
  restore(snapshot: Uint8Array): boolean {
    if (!this.replica.restore(snapshot)) return false;
    this.file.load(this.replica.store.changesFrom(0));
    for (const stream of this.streams) stream.fallBehind();
    return true;
  }

  confirmRead(context: number, index: Index): void {
    this.confirmed.set(context, index);
  }

  /** Time has passed, or something has happened. False: nothing was to be done. */
  resume(now: number): boolean {
    const before = this.now;
    this.now = now;
    if (this.raw.lead !== this.lead) {
      this.lead = this.raw.lead;
      if (this.lead === NONE) this.leaderlessSince = now;
      else {
        this.leaderSince = now;
        this.metrics.counts.leaderChanges += 1;
      }
    }
    if (!this.isLeader) this.lessor.demote();
    if (Math.floor(now / ROUND) !== Math.floor(before / ROUND)) {
      this.file.commit();
      for (const stream of this.streams) stream.catchUp(now);
    }
    if (this.isLeader && Math.floor(now / LEASE_ROUND) !== Math.floor(before / LEASE_ROUND)) this.endLeases();
    const compaction = this.compactor.due(now, this.replica.store.revision, this.isLeader);
    if (compaction > 0) this.tasks.start(ignore(this.propose({ compaction: { revision: compaction, physical: false } })));
    return this.tasks.resume();
  }

  /** Says what it is called and where clients reach it, as soon as it is a member; a leader says the cluster's version, if nobody has. */
  private *introduce(): Task<void> {
    yield* waitFor(() => this.replica.members.get(this.config.id));
    const { id, name, clientUrls } = this.config;
    const attributes = { clusterMemberAttrSet: { memberId: id, attributes: { name, clientUrls } } };
    while (isError(yield* this.propose(attributes))) yield;
    this.isServing = true;
    yield* waitFor(() => this.isLeader || this.replica.clusterVersion !== '' || undefined);
    if (this.replica.clusterVersion === '') yield* this.propose({ clusterVersionSet: { version: CLUSTER_VERSION } });
  }

  /** Something waits here for others, or for time to pass. */
  get isBusy(): boolean {
    return !this.tasks.isEmpty;
  }

  /** Milliseconds until its watches need attention: one that is behind catches up in the next round. Undefined if there are none. */
  get watchTimer(): number | undefined {
    if (this.streams.size === 0) return undefined;
    const isBehind = this.watches.some(({ next }) => next <= this.replica.store.revision);
    return isBehind ? ROUND - (this.now % ROUND) : Math.max(ROUND, this.config.progressInterval / 10);
  }

  /** It has said who it is, and the cluster has a version. */
  get isSettled(): boolean {
    return this.isServing && this.replica.clusterVersion !== '';
  }

  private endLeases(): void {
    for (const id of this.lessor.takeExpired(this.now)) this.tasks.start(ignore(this.propose({ leaseRevoke: { id } })));
  }

  // What calls are made of.

  /** Proposals of this member that wait to be applied. */
  get pendingProposals(): number {
    return [...this.proposed.values()].filter((result) => result === undefined).length;
  }

  get isLeader(): boolean {
    return this.raw.state === 'StateLeader';
  }

  get isLearner(): boolean {
    return this.replica.members.get(this.config.id)?.isLearner ?? false;
  }

  get quota(): number {
    const { quota } = this.config;
    if (quota < 0) return Number.POSITIVE_INFINITY;
    return quota === 0 ? DEFAULT_QUOTA : quota;
  }

  /** Bytes of a message that gRPC takes. */
  get mostReceived(): number {
    return this.config.maxRequestBytes + GRPC_OVERHEAD;
  }

  hasSpaceFor(request: EntryRequest): boolean {
    const cost = costOf(request);
    return cost === 0 || this.file.size + cost < this.quota;
  }

  /** The header of an answer; a revision that is 0 becomes the present one. */
  header(revision = 0): ResponseHeader {
    const { id, clusterId } = this.config;
    return { clusterId, memberId: id, revision: revision || this.replica.store.revision, raftTerm: this.raw.term };
  }

  drawId(): bigint {
    this.nextId += 1n;
    return this.nextId;
  }

  /** Proposes an entry, and gives what came of it when this member has applied it. */
  *propose(request: EntryRequest): Task<Applied | EtcdError> {
    if (this.raw.committed > this.replica.applied + MAX_APPLY_GAP) return ERRORS.tooManyRequests;
    const id = this.drawId();
    const data = encodeEntry(id, request);
    if (data.length > this.config.maxRequestBytes) return ERRORS.requestTooLarge;
    let result: Applied | EtcdError | undefined;
    try {
      result = yield* this.follow(this.proposed, id, () => this.raw.propose(data).ok);
      return result;
    } finally {
      // A client that gives up cancels its proposal, which counts as a failure too.
      if (result === undefined || isError(result)) this.metrics.counts.proposalsFailed += 1;
    }
  }

  /** Proposes a change of members; gives why it was not carried out. */
  *proposeConfChange(change: ConfChangeV2): Task<EtcdError | undefined> {
    const context = latin1Text(change.context ?? new Uint8Array());
    const applied = yield* this.follow(this.changes, context, () => this.raw.proposeConfChange(change, true).ok);
    return isError(applied) ? applied : applied.refused;
  }

  /** Waits for a leader, sends what is to be proposed, and waits until `results` has what came of it under `key`. */
  private *follow<K, T extends object>(results: Map<K, T | undefined>, key: K, send: () => boolean): Task<T | EtcdError> {
    const start = this.now;
    while (this.raw.lead === NONE) {
      if (this.isLate(start)) return DEADLINE_EXCEEDED;
      yield () => this.raw.lead !== NONE || this.isLate(start);
    }
    results.set(key, undefined);
    const isLate = () => this.isLate(start);
    if (!send()) {
      results.delete(key);
      return PROPOSAL_DROPPED;
    }
    try {
      return (yield* waitFor(() => results.get(key), isLate)) ?? this.lateError(start);
    } finally {
      results.delete(key);
    }
  }

  /** The leader answers in this member's place, as soon as there is one that can be reached. */
  *askLeader<T extends CallType>(call: Call<T>): Task<Answer<T>> {
    for (const start = this.now; !this.isLate(start);) {
      const answer = this.raw.lead === NONE ? undefined : yield* this.peers.ask(this.raw.lead, call);
      if (answer !== undefined) return answer;
      yield () => this.raw.lead !== NONE || this.isLate(start);
    }
    return ERRORS.timedOut;
  }

  /** Waits until this member has applied all that was committed when it was asked. */
  *linearize(): Task<EtcdError | undefined> {
    const start = this.now;
    const { lead } = this.raw;
    const context = Number(this.drawId() & 0xffff_ffffn);
    for (let asked = -ASK_AGAIN; !this.isRead(context);) {
      if (this.isLate(start)) return ERRORS.timedOut;
      if (this.raw.lead !== lead && this.raw.lead !== NONE) return ERRORS.leaderChanged;
      if (this.now - asked >= ASK_AGAIN) {
        asked = this.now;
        this.raw.readIndex(contextData(context));
      }
      const hasAsked = asked;
      yield () => {
        const { raw, now } = this;
        return this.isRead(context) || now - hasAsked >= ASK_AGAIN || this.isLate(start) || (raw.lead !== lead && raw.lead !== NONE);
      };
    }
    this.confirmed.delete(context);
    return undefined;
  }

  private isRead(context: number): boolean {
    return (this.confirmed.get(context) ?? Number.POSITIVE_INFINITY) <= this.replica.applied;
  }

  isLate(start: number): boolean {
    return this.now - start >= requestTimeout(this.config);
  }

  /** Why there was no answer in time, as far as this member can tell. */
  private lateError(start: number): EtcdError {
    if (start > this.leaderSince - 2 * this.config.electionTimeout && start < this.leaderSince) return ERRORS.timedOutByLeaderFailure;
    const { lead } = this.raw;
    const since = lead === this.raw.id ? 0 : this.peers.connectedSince(lead);
    return lead !== NONE && (since === undefined || since > start) ? ERRORS.timedOutByConnection : ERRORS.timedOut;
  }
}

const NONE_WATCHED: readonly WatchPlace[] = [];
/** Before a read index is asked for again. */
const ASK_AGAIN = 500;
/** Nobody could be asked. */
const DEADLINE_EXCEEDED: EtcdError = { code: 'DeadlineExceeded', text: 'context deadline exceeded' };
const PROPOSAL_DROPPED: EtcdError = { code: 'Unknown', text: 'raft proposal dropped' };

/** What a confirmed read is known by. */
function contextData(context: number): Uint8Array {
  const data = new Uint8Array(8);
  new DataView(data.buffer).setUint32(4, context);
  return data;
}

export function contextOf(data: Uint8Array): number {
  return new DataView(data.buffer, data.byteOffset).getUint32(4);
}

function* ignore(task: Task<unknown>): Task<void> {
  yield* task;
}
