/** An etcd machine: its terminal, its files, its connections, and at most one etcd process. */

import type {
  EndpointOutcome,
  EtcdOptions,
  Host,
  HostInput,
  HostOutput,
  Listener,
  NodeConfig,
  NodeFailure,
  Surroundings,
  TerminalOp,
} from '#node';
import { clusterRecovered, endpointTried } from '#node';
import type { Message, NodeId, RawNode } from '#raft';
import { loadSnapshot } from '#wal';
import type { Client } from '../client/client.ts';
import { MachineLog } from '../log/machine-log.ts';
import { hostOf, isLoopback, listenerAt, nodeAt, type Port, portOf } from '../member/addresses.ts';
import { Calls } from '../member/calls.ts';
import { handshakeError } from '../member/certificates.ts';
import { type Addresses, EtcdMember } from '../member/member.ts';
import { Terminal } from '../member/terminal.ts';
import { type Task, waitFor } from '../server/task.ts';
import type { World } from '../shell/world.ts';
import { StartError } from './bootstrap.ts';
import { Connections } from './connections.ts';
import { APPLIED_FILE, backupOf, type DataInfo, historyOf, INFO_FILE } from './data-directory.ts';
import { Files, readJson, writeJson } from './files.ts';
import { Launcher } from './launcher.ts';
import { Notes } from './notes.ts';
import { RemoteFiles } from './remote-files.ts';
import type { Settings } from './settings.ts';

/** Milliseconds between two checks of a waiting task: short after recent activity, longer when idle. */
const PAUSE = { shortest: 20, longest: 100 } as const;
/** Rounds in which the terminal and the server may respond to each other within one event. */
const ROUNDS = 8;
/** Milliseconds between two attempts of a machine that started by itself and could not join, as a service manager would retry. */
const RETRY = 500;

interface Launch {
  readonly config: NodeConfig;
  readonly settings: Settings;
  readonly info: DataInfo;
  readonly seed: number;
}

export class EtcdHost implements Host, World {
  readonly config: NodeConfig;
  readonly files: Files;
  readonly launcher: Launcher;
  readonly remoteFiles: RemoteFiles;
  readonly connections = new Connections();
  readonly calls: Calls;
  readonly log = new MachineLog();
  readonly notes = new Notes();
  /** The machines that the network separates from this one. */
  separated: readonly NodeId[] = [];
  closed: HostInput['closed'];
  /** The running process. */
  member: EtcdMember | undefined;
  failure: NodeFailure | undefined;
  /** The number of machines in the run. */
  machines = 0;
  ticks = 0;
  /** Virtual time, in microseconds. */
  time = 0;
  /** Counts activity, so that views are rebuilt only after some. */
  activity = 0;
  private readonly surroundings: Surroundings;
  private readonly options: EtcdOptions;
  private readonly terminal: Terminal;
  private activeAt = 0;
  private launch: Launch | undefined;
  /** The settings of a command line that waits for its start. */
  private requested: Settings | undefined;
  private isStopping = false;
  private isRetrying = false;
  private wantsRetry = false;
  /** The ports of a process that waits for discovery. */
  private waiting: Listener | undefined;
  private reported: Listener | undefined;
  private savedApplied = 0;

  constructor(surroundings: Surroundings, options: EtcdOptions) {
    const { config, disk, out } = surroundings;
    const send = (message: Message) => out.sendInOrder(message);
    this.surroundings = surroundings;
    this.options = options;
    this.config = config;
    this.files = new Files(disk, () => this.member !== undefined);
    this.launcher = new Launcher(config, disk, this.files);
    this.remoteFiles = new RemoteFiles(config.id, this.files, () => this.now, send);
    this.calls = new Calls({ id: config.id, server: () => this.member?.server, connection: (node) => this.connections.idOf(node), send });
    this.terminal = new Terminal(this, (fact) => out.facts.push(fact));
  }

  // Time.

  get now(): number {
    return this.millisOf(this.ticks);
  }

  millisOf(ticks: number): number {
    return Math.floor((ticks * this.options.tick) / 1_000);
  }

  pass({ ticks, time, machines, listeners, separated = [], closed }: HostInput): void {
    this.closed = closed;
    this.ticks += ticks;
    this.time = time;
    this.machines = machines;
    if (listeners === undefined) return;
    this.separated = separated;
    for (const node of this.connections.update(listeners, this.now)) this.calls.forget(node);
    this.member?.checkRemoval();
  }

  noteActivity(): void {
    this.activeAt = this.now;
    this.activity += 1;
  }

  resume(): void {
    for (let round = 0; round < (this.terminal.isBusy ? ROUNDS : 1); round++) {
      const hasServed = this.member?.serve() ?? false;
      this.calls.resume();
      const done = this.terminal.resume();
      if (done === 'spoken') this.noteActivity();
      if (!hasServed && done === 'nothing') break;
    }
    if (this.isRetrying) this.wantsRetry = this.problemWith(this.launcher.settings) === undefined;
  }

  /** Ticks until the next timer of the terminal or the server; 0 if there is none. */
  wakeIn(): number {
    const { member, terminal, now } = this;
    const waits = member?.timers() ?? [];
    if (terminal.isBusy || member?.server.isBusy) waits.push(Math.min(PAUSE.longest, Math.max(PAUSE.shortest, (now - this.activeAt) >> 2)));
    if (this.isRetrying) waits.push(RETRY);
    return waits.length === 0 ? 0 : Math.max(1, Math.ceil((Math.min(...waits) * 1_000) / this.options.tick));
  }

  // The terminal and the network.

  get host(): EtcdHost {
    return this;
  }

  hear(message: Message): void {
    this.noteActivity();
    if (!this.remoteFiles.hear(message)) this.calls.hear(message);
  }

  type(op: TerminalOp): void {
    this.noteActivity();
    this.terminal.type(op);
  }

  connect(address: string, port: Port = 'client'): Client | undefined {
    const listener = this.listenerAt(address, port);
    const isOpen = port === 'client' ? listener?.isServing : listener?.cluster !== undefined;
    return listener !== undefined && isOpen ? this.calls.to(listener.node) : undefined;
  }

  listenerAt(address: string, port: Port): Listener | undefined {
    const own = this.listener;
    const { listeners } = this.connections;
    return listenerAt(own === undefined ? listeners : [own, ...listeners], address, port, this.config.id);
  }

  tried(address: string, call: string, outcome: EndpointOutcome): void {
    const node = this.listenerAt(address, 'client')?.node ?? nodeAt(address, 'client', this.config.id) ?? 0;
    this.surroundings.out.facts.push(endpointTried(node, call, outcome));
  }

  private get listener(): Listener | undefined {
    return this.member?.listener ?? this.waiting;
  }

  // Starting and stopping the process.

  /** Why etcd would not start with these settings. */
  problemWith(settings: Settings): string | undefined {
    try {
      this.launcher.plan(settings, this.peersFor(settings), '');
      return undefined;
    } catch (error) {
      if (error instanceof StartError) return error.message;
      throw error;
    }
  }

  /** Returns the processes that a member with these settings could ask about its cluster. */
  private peersFor(settings: Settings): readonly Listener[] {
    const own = { ...settings, node: this.config.id };
    return this.connections.listeners.filter((peer) => handshakeError(own, peer) === undefined);
  }

  /** Logs a start that fails at once. While a process runs, its log is not interrupted. */
  logRefusal(settings: Settings, problem: string): void {
    if (this.member !== undefined) return;
    this.log.starting(settings, this.config, this.files.hasLog(settings.dataDir));
    this.log.ended({ code: 'cannot-join', etcd: problem });
  }

  /** Ends the process, a wait for discovery, and retries. False if there was none of them. */
  *stop(): Task<boolean> {
    const wasActive = this.listener !== undefined || this.isRetrying;
    if (this.isRetrying) this.failure = undefined;
    this.isRetrying = false;
    this.wantsRetry = false;
    this.waiting = undefined;
    const { member } = this;
    if (member !== undefined && !this.isStopping) this.signal(member);
    yield* waitFor(() => member === undefined || this.member !== member || undefined);
    return wasActive;
  }

  /** Sends SIGTERM. The process then ends by itself, even if the command that has sent it is interrupted. */
  private signal(member: EtcdMember): void {
    const { isLeader, replica } = member.server;
    this.isStopping = true;
    if (this.options.faithful) {
      this.log.signalled();
      member.beginShutdown();
    } else if (isLeader && replica.members.voters().length > 1) this.notes.add('no-handover');
  }

  /** Replaces the process. Returns the new member, or undefined if it has failed to start; `failure` then says why. */
  *start(settings: Settings): Task<EtcdMember | undefined> {
    while (this.member !== undefined || this.requested !== undefined) {
      yield* waitFor(() => this.requested === undefined || undefined);
      yield* this.stop();
    }
    yield* this.stop();
    this.requested = settings;
    yield* waitFor(() => this.requested !== settings || undefined);
    return this.member;
  }

  /** Opens the ports of a process that has no cluster yet. The result tells whether they are still its own, and closes them. */
  listenForDiscovery(settings: Settings): { isOpen(): boolean; close(): void } {
    const waiting: Listener = { ...addressesOf(this.config.id, settings), life: -this.time, isServing: false, cluster: undefined };
    this.waiting = waiting;
    this.failure = undefined;
    const isOpen = () => this.waiting === waiting;
    const close = () => {
      if (isOpen()) this.waiting = undefined;
    };
    return { isOpen, close };
  }

  prepare(seed: number): NodeConfig | NodeFailure {
    const { config, launcher, requested } = this;
    const settings = requested ?? launcher.settings;
    const unique = `${config.id}-${seed.toString(16)}`;
    this.requested = undefined;
    this.waiting = undefined;
    this.wantsRetry = false;
    this.isRetrying = false;
    this.log.starting(settings, config, this.files.hasLog(settings.dataDir));
    try {
      const planned = launcher.plan(settings, this.peersFor(settings), unique);
      const info = launcher.launch(settings, planned, unique);
      this.announce(info);
      this.launch = { config: { ...config, ...settings.raft, initial: info.initial }, settings, info, seed };
      return this.launch.config;
    } catch (error) {
      if (!(error instanceof StartError)) throw error;
      this.isRetrying = requested === undefined;
      return { code: 'cannot-join', etcd: error.message };
    }
  }

  private announce({ recovered }: DataInfo): void {
    const loaded = recovered && loadSnapshot(this.surroundings.disk);
    const state = loaded?.ok ? loaded.snapshot.data : undefined;
    if (recovered && state) this.surroundings.out.facts.push(clusterRecovered(recovered.by, recovered.revision, state.slice()));
  }

  attach(raw: RawNode): EtcdMember {
    if (this.launch === undefined) throw new Error('no start was prepared');
    const { settings, ...rest } = this.launch;
    this.failure = undefined;
    this.savedApplied = readJson<number>(this.surroundings.disk, APPLIED_FILE) ?? 0;
    this.member = new EtcdMember(this, { ...rest, settings, raw, addresses: addressesOf(this.config.id, settings) });
    return this.member;
  }

  get exit(): Host['exit'] {
    if (this.member === undefined) return undefined;
    if (this.isStopping && !this.member.isHandingOver) return { failure: undefined };
    return this.member.mustExit ? { failure: { code: 'member-removed' } } : undefined;
  }

  detach(failure: NodeFailure | undefined): void {
    if (this.options.faithful && failure === undefined) this.log.closed();
    else this.log.ended(failure);
    this.member = undefined;
    this.isStopping = false;
    this.failure = failure;
    this.calls.closeStreams();
    this.noteActivity();
  }

  report(): HostOutput {
    const { member, listener, reported } = this;
    const { disk, out } = this.surroundings;
    member?.observe(out.facts);
    const applied = member?.server.replica.applied ?? 0;
    if (applied > this.savedApplied) {
      this.savedApplied = applied;
      writeJson(disk, APPLIED_FILE, applied);
    }
    this.reported = listener;
    const info = member?.identity ?? readJson<DataInfo>(disk, INFO_FILE);
    return {
      wakeIn: this.wakeIn(),
      listener: listener === reported ? undefined : (listener ?? null),
      data: info && { directory: info.directory, lineage: historyOf(info.lineage), member: info.member, backup: backupOf(info.lineage) },
      wantsStart: this.requested !== undefined || this.wantsRetry,
      logged: this.log.take(),
    };
  }
}

/** The URLs that a process advertises or listens on lead to its machine, unless they are local. It accepts only those that it listens on. */
function addressesOf(node: NodeId, settings: Settings): Addresses {
  const { clientUrls, peerUrls, listenClientUrls, listenPeerUrls, allowedPeers } = settings;
  const reachable = (advertised: readonly string[], listened: readonly string[]) => [
    ...new Set([...advertised, ...listened.filter((url) => !isLoopback(hostOf(url)))]),
  ];
  return {
    node,
    urls: { client: reachable(clientUrls, listenClientUrls), peer: reachable(peerUrls, listenPeerUrls) },
    ports: { client: listenClientUrls.map(portOf), peer: listenPeerUrls.map(portOf) },
    bound: { client: listenClientUrls, peer: listenPeerUrls },
    excludesLocalhost: settings.excludesLocalhost === true,
    ...(allowedPeers && { allowedPeers }),
  };
}
