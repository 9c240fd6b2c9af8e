/**
 * Connects a class that implements the `Raft` interface to the JSON-lines protocol.
 *
 * The same code runs natively and inside the sandbox, which loads this file as text. It must therefore import types only.
 */
import type {
  AppendArgs,
  AppendReply,
  Effect,
  GivenVolatileState,
  LogChange,
  LogEntry,
  ProgramInput,
  ProgramRole,
  ProgramSnapshot,
  SnapshotArgs,
  SnapshotReply,
  VoteArgs,
  VoteReply,
} from '#node';

export interface Saved {
  currentTerm: number;
  votedFor: number | null;
  /** `log[0]` is a placeholder, or stands for the snapshot's last entry. */
  log: LogEntry[];
  snapshot?: ProgramSnapshot | undefined;
}

export interface Raft extends Saved {
  role: ProgramRole;
  commitIndex: number;
  nextIndex?: Record<number, number>;
  matchIndex?: Record<number, number>;
  onTimer(name: string): void;
  onCommand(command: string): boolean;
  onRequestVote(args: VoteArgs): VoteReply;
  onRequestVoteReply(from: number, args: VoteArgs, reply: VoteReply): void;
  onAppendEntries(args: AppendArgs): AppendReply;
  onAppendEntriesReply(from: number, args: AppendArgs, reply: AppendReply): void;
  onSnapshot?(index: number, data: string): void;
  onInstallSnapshot?(args: SnapshotArgs): SnapshotReply;
  onInstallSnapshotReply?(from: number, args: SnapshotArgs, reply: SnapshotReply): void;
}

export interface Env {
  id: number;
  peers: number[];
  requestVote(to: number, args: VoteArgs): void;
  appendEntries(to: number, args: AppendArgs): void;
  installSnapshot(to: number, args: SnapshotArgs): void;
  restore(snapshot: ProgramSnapshot): void;
  setTimer(name: string, min: number, max?: number): void;
  clearTimer(name: string): void;
  persist(): void;
  apply(index: number, command: string | null): void;
  print(text: string): void;
}

export type RaftClass = new (env: Env, saved: Saved) => Raft;

/** The most effects of one call. */
export const EFFECT_LIMIT = 1_000;

/** The most timers whose JSON is kept. */
const TIMERS_KEPT = 100;

type Input = ProgramInput & { readonly node: number };

/** The content of an output line. */
export interface Answer {
  readonly result: unknown;
  readonly effects: readonly Effect[];
  readonly state: Pick<Raft, 'role' | 'currentTerm' | 'votedFor' | 'commitIndex' | 'snapshot'> & {
    readonly log: LogChange | undefined;
    readonly nextIndex: Record<number, number> | undefined;
    readonly matchIndex: Record<number, number> | undefined;
  };
}

/** Runs one node. `answer` takes an input line and returns the output line; it never throws. */
export class Host {
  readonly #class: RaftClass;
  readonly #lineOf: (error: Error) => number | undefined;
  #raft: Raft | undefined;
  #peers: readonly number[] = [];
  #hasSnapshots = false;
  /** The effects of the current call, as JSON. Encoding them at once copies each message when it is sent. */
  #effects: string[] = [];
  /** Replaces `#effects` in `answerDirectly`. */
  #directEffects: Effect[] | undefined;
  /** The logs that the last `state` and the last `persist` described, with the placeholder. */
  #reported: LogEntry[] = [];
  #persisted: LogEntry[] = [];
  /** Encoding takes most of the sandbox's time, so the JSON of a state or a timer that repeats is used again. */
  #lastState: { readonly values: readonly unknown[]; readonly json: string } | undefined;
  readonly #timers = new Map<string, { readonly min: number; readonly max: number; readonly json: string }>();

  /** `lineOf` returns the line of the program's source that threw an error. */
  constructor(raftClass: RaftClass, lineOf: (error: Error) => number | undefined = () => undefined) {
    this.#lineOf = lineOf;
    this.#class = raftClass;
  }

  answer(input: string): string {
    this.#effects = [];
    this.#directEffects = undefined;
    try {
      const value = this.#dispatch(JSON.parse(input));
      const result = value === undefined ? 'null' : (JSON.stringify(value) ?? 'null');
      return `{"result":${result},"effects":[${this.#effects.join()}],"state":${this.#state()}}`;
    } catch (error) {
      if (this.#effects.length > EFFECT_LIMIT) return '{"error":"","limit":"effects"}';
      const prints = this.#effects.filter((effect) => effect.startsWith('{"type":"print"')).map((effect) => JSON.parse(effect));
      const line = error instanceof Error ? this.#lineOf(error) : undefined;
      return JSON.stringify({ error: String(error), line, effects: prints.length === 0 ? undefined : prints });
    }
  }

  /** Like `answer` without JSON, and it may throw. Messages are not copied, so the class must never change one that it has sent or received. */
  answerDirectly(node: number, input: ProgramInput): Answer {
    const effects: Effect[] = [];
    this.#directEffects = effects;
    const result = this.#dispatch(input.type === 'start' ? { node, ...input } : (input as Input)) ?? null;
    const { role, currentTerm, votedFor, commitIndex, log, nextIndex, matchIndex } = this.#raft as Raft;
    const next = role === 'leader' ? { ...nextIndex } : undefined;
    const match = role === 'leader' ? { ...matchIndex } : undefined;
    const change = takeChange(this.#reported, log, this.#hasSnapshots);
    return {
      result,
      effects,
      state: { role, currentTerm, votedFor, commitIndex, log: change, snapshot: this.#snapshot(), nextIndex: next, matchIndex: match },
    };
  }

  print(text: string): void {
    this.#emit({ type: 'print', text: String(text) });
  }

  #dispatch(input: Input): unknown {
    const raft = this.#raft as Raft;
    switch (input.type) {
      case 'start':
        return this.#start(input);
      case 'timer':
        return void raft.onTimer(input.name);
      case 'command':
        return requireBoolean(raft.onCommand(input.command));
      case 'requestVote':
        return raft.onRequestVote(input.args);
      case 'requestVoteReply':
        return void raft.onRequestVoteReply(input.from, input.args, input.reply);
      case 'appendEntries':
        for (const entry of input.args.entries) Object.freeze(entry);
        return raft.onAppendEntries(input.args);
      case 'appendEntriesReply':
        return void raft.onAppendEntriesReply(input.from, input.args, input.reply);
      case 'snapshot':
        return void raft.onSnapshot?.(input.index, input.data);
      case 'installSnapshot':
        return raft.onInstallSnapshot?.(input.args);
      case 'installSnapshotReply':
        return void raft.onInstallSnapshotReply?.(input.from, input.args, input.reply);
    }
  }

  #start({ node, peers, saved, given, snapshots }: Input & { type: 'start' }): { snapshots: true } | undefined {
    const { currentTerm, votedFor, snapshot } = saved;
    const log = [{ term: snapshot?.term ?? 0, command: null }, ...saved.entries].map((entry) => Object.freeze(entry));
    this.#peers = peers;
    this.#hasSnapshots = snapshots === true;
    this.#reported = log.slice();
    this.#persisted = log.slice();
    this.#raft = undefined;
    this.#lastState = undefined;
    this.#timers.clear();
    const env: Env = {
      id: node,
      peers: peers.slice(),
      requestVote: (to, args) => this.#send({ type: 'requestVote', to, args }),
      appendEntries: (to, args) => this.#send({ type: 'appendEntries', to, args }),
      installSnapshot: (to, args) => this.#send({ type: 'installSnapshot', to, args }),
      restore: (restored) => this.#emit({ type: 'restore', snapshot: restored }),
      setTimer: (name, min, max = min) => this.#setTimer(name, min, max),
      clearTimer: (name) => this.#emit({ type: 'clearTimer', name }),
      persist: () => this.#persist(),
      apply: (index, command) => {
        requireInteger('apply', 'index', index, 0);
        if (command !== null && typeof command !== 'string') throw badArgument('apply', 'command', 'a string or null', command);
        this.#emit({ type: 'apply', index, command });
      },
      print: (text) => this.print(text),
    };
    const raft = new this.#class(env, { currentTerm, votedFor, log, ...(snapshot && { snapshot }) });
    for (const name of snapshots ? [...HANDLERS, ...SNAPSHOT_HANDLERS] : HANDLERS) {
      if (typeof raft[name] !== 'function') throw new TypeError(`the class has no method ${name}`);
      if (raft[name].constructor.name === 'AsyncFunction') throw new TypeError(`handlers must not be async, but ${name} is`);
    }
    this.#raft = raft;
    if (given !== undefined) continueFrom(raft, env, given);
    return snapshots && { snapshots };
  }

  /** Checks the arguments here, so that an error has the line of the call. */
  #send(effect: Effect & { type: keyof typeof NUMBER_FIELDS }): void {
    const { type, to, args } = effect;
    if (!this.#peers.includes(to)) throw badArgument(type, 'to', `one of the numbers in env.peers, [${this.#peers.join(', ')}]`, to);
    for (const name of NUMBER_FIELDS[type]) {
      const value = (args as unknown as Record<string, number>)?.[name] as number;
      if (!Number.isInteger(value) || value < 0) requireInteger(type, `args.${name}`, value, 0);
    }
    this.#emit(effect);
  }

  #setTimer(name: string, min: number, max: number): void {
    if (this.#directEffects !== undefined) return this.#emit({ type: 'setTimer', name, min, max });
    let known = this.#timers.get(name);
    if (known === undefined || known.min !== min || known.max !== max) {
      requireInteger('setTimer', 'min', min, 1);
      requireInteger('setTimer', 'max', max ?? min, min);
      known = { min, max, json: JSON.stringify({ type: 'setTimer', name, min, max }) };
      if (this.#timers.size < TIMERS_KEPT) this.#timers.set(name, known);
    }
    this.#emit(known.json);
  }

  #persist(): void {
    if (this.#raft === undefined) return;
    const { currentTerm, votedFor, log } = this.#raft;
    this.#emit({
      type: 'persist',
      currentTerm,
      votedFor,
      log: takeChange(this.#persisted, log, this.#hasSnapshots),
      snapshot: this.#snapshot(),
    });
  }

  /** In a run without snapshots, a field of that name is the program's own business. */
  #snapshot(): ProgramSnapshot | undefined {
    return this.#hasSnapshots ? this.#raft?.snapshot : undefined;
  }

  #emit(effect: Effect | string): void {
    if (this.#directEffects !== undefined) return void this.#directEffects.push(effect as Effect);
    if (this.#effects.length > EFFECT_LIMIT) throw new RangeError('too many effects');
    this.#effects.push(typeof effect === 'string' ? effect : JSON.stringify(effect));
  }

  #state(): string {
    const { role, currentTerm, votedFor, commitIndex, log, nextIndex, matchIndex } = this.#raft as Raft;
    const change = takeChange(this.#reported, log, this.#hasSnapshots);
    const snapshot = this.#snapshot();
    const values: unknown[] = [role, currentTerm, votedFor, commitIndex, change, snapshot?.index, snapshot?.term, snapshot?.data];
    const next = role === 'leader' ? byPeer(nextIndex, this.#peers, values) : undefined;
    const match = role === 'leader' ? byPeer(matchIndex, this.#peers, values) : undefined;
    if (this.#lastState === undefined || !isSame(values, this.#lastState.values)) {
      const json = JSON.stringify({ role, currentTerm, votedFor, commitIndex, log: change, snapshot, nextIndex: next, matchIndex: match });
      this.#lastState = { values, json };
    }
    return this.#lastState.json;
  }
}

const HANDLERS = ['onTimer', 'onCommand', 'onRequestVote', 'onRequestVoteReply', 'onAppendEntries', 'onAppendEntriesReply'] as const;
const SNAPSHOT_HANDLERS = ['onSnapshot', 'onInstallSnapshot', 'onInstallSnapshotReply'] as const;

export const NUMBER_FIELDS = {
  requestVote: ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm'],
  appendEntries: ['term', 'leaderId', 'prevLogIndex', 'prevLogTerm', 'leaderCommit'],
  installSnapshot: ['term', 'leaderId'],
} as const;

function badArgument(method: string, name: string, expected: string, found: unknown): TypeError {
  return new TypeError(`env.${method}: ${name} must be ${expected}, but is ${textOf(found)}`);
}

function requireInteger(method: string, name: string, value: unknown, least: number): void {
  if (!Number.isInteger(value) || (value as number) < least) throw badArgument(method, name, `an integer of at least ${least}`, value);
}

function requireBoolean(result: unknown): boolean {
  if (typeof result !== 'boolean') throw new TypeError(`onCommand must return true or false, but returned ${textOf(result)}`);
  return result;
}

function textOf(value: unknown): string {
  return (typeof value === 'number' ? `${value}` : (JSON.stringify(value) ?? 'undefined')).slice(0, 100);
}

/**
 * Puts the paper's program, changed or not, into the volatile state of its row of given logs. A leader sends its first AppendEntries
 * after a millisecond, so that the given state is seen.
 */
function continueFrom(raft: Raft & { applyCommitted?(): void }, env: Env, { commitIndex, leader }: GivenVolatileState): void {
  raft.commitIndex = commitIndex;
  raft.applyCommitted?.();
  if (leader === undefined) return;
  raft.role = 'leader';
  raft.nextIndex = { ...leader.nextIndex };
  raft.matchIndex = { ...leader.matchIndex };
  env.clearTimer('election');
  for (const peer of env.peers) env.setTimer(`heartbeat ${peer}`, 1);
}

/** Returns how `log` differs from `known`, and updates `known`. Entries are frozen, so the same object is the same entry. */
function takeChange(known: LogEntry[], log: readonly LogEntry[], hasSnapshots: boolean): LogChange | undefined {
  if (hasSnapshots && log?.[0] === undefined)
    throw new TypeError("log must be an array in which log[0] stands for the snapshot's last entry");
  if (!Array.isArray(log) || (!hasSnapshots && log[0]?.term !== 0))
    throw new TypeError('log must be an array that keeps the placeholder of term 0 at log[0]');
  const common = Math.min(known.length, log.length);
  let from = 1;
  while (from < common && known[from] === log[from]) from++;
  if (from === known.length && from === log.length) return undefined;
  const entries = log.slice(from);
  known.length = from;
  for (const entry of entries) known.push(Object.freeze(entry));
  return { from, entries };
}

function isSame(a: readonly unknown[], b: readonly unknown[]): boolean {
  let at = a.length;
  if (at !== b.length) return false;
  while (at > 0 && a[at - 1] === b[at - 1]) at--;
  return at === 0;
}

/** Also appends the indexes to `values`. */
function byPeer(indexes: Record<number, number> | undefined, peers: readonly number[], values: unknown[]): object | undefined {
  values.push(indexes === undefined || indexes === null);
  if (indexes === undefined || indexes === null) return undefined;
  const picked: Record<number, number | undefined> = {};
  const isMap = indexes instanceof Map;
  for (const peer of peers) {
    picked[peer] = isMap ? indexes.get(peer) : indexes[peer];
    values.push(picked[peer]);
  }
  return picked;
}
