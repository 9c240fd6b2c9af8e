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
  VoteArgs,
  VoteReply,
} from '#node';

export interface Saved {
  currentTerm: number;
  votedFor: number | null;
  /** `log[0]` is a placeholder. */
  log: LogEntry[];
  /** Only for the built-in program, at its first start from given logs. */
  given?: GivenVolatileState;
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
}

export interface Env {
  id: number;
  peers: number[];
  requestVote(to: number, args: VoteArgs): void;
  appendEntries(to: number, args: AppendArgs): void;
  setTimer(name: string, min: number, max?: number): void;
  clearTimer(name: string): void;
  persist(): void;
  apply(index: number, command: string | null): void;
  print(text: string): void;
}

export type RaftClass = new (env: Env, saved: Saved) => Raft;

/** The most effects of one call. */
export const EFFECT_LIMIT = 1_000;

type Input = ProgramInput & { readonly node: number };

/** Runs one node. `answer` takes an input line and returns the output line; it never throws. */
export class Host {
  readonly #class: RaftClass;
  readonly #lineOf: (error: Error) => number | undefined;
  #raft: Raft | undefined;
  #peers: readonly number[] = [];
  /** The effects of the current call, as JSON. Encoding them at once copies each message when it is sent. */
  #effects: string[] = [];
  /** The logs that the last `state` and the last `persist` described, with the placeholder. */
  #reported: LogEntry[] = [];
  #persisted: LogEntry[] = [];

  /** `lineOf` returns the line of the program's source that threw an error. */
  constructor(raftClass: RaftClass, lineOf: (error: Error) => number | undefined = () => undefined) {
    this.#lineOf = lineOf;
    this.#class = raftClass;
  }

  answer(line: string): string {
    this.#effects = [];
    try {
      const result = JSON.stringify(this.#dispatch(JSON.parse(line))) ?? 'null';
      return `{"result":${result},"effects":[${this.#effects.join()}],"state":${JSON.stringify(this.#state())}}`;
    } catch (error) {
      if (this.#effects.length > EFFECT_LIMIT) return '{"error":"","limit":"effects"}';
      return JSON.stringify({ error: String(error), line: error instanceof Error ? this.#lineOf(error) : undefined });
    }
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
        return raft.onCommand(input.command);
      case 'requestVote':
        return raft.onRequestVote(input.args);
      case 'requestVoteReply':
        return void raft.onRequestVoteReply(input.from, input.args, input.reply);
      case 'appendEntries':
        for (const entry of input.args.entries) Object.freeze(entry);
        return raft.onAppendEntries(input.args);
      case 'appendEntriesReply':
        return void raft.onAppendEntriesReply(input.from, input.args, input.reply);
    }
  }

  #start({ node, peers, saved, given }: Input & { type: 'start' }): undefined {
    const log = [{ term: 0, command: null }, ...saved.entries].map((entry) => Object.freeze(entry));
    this.#peers = peers;
    this.#reported = log.slice();
    this.#persisted = log.slice();
    this.#raft = undefined;
    const env: Env = {
      id: node,
      peers: peers.slice(),
      requestVote: (to, args) => this.#emit({ type: 'requestVote', to, args }),
      appendEntries: (to, args) => this.#emit({ type: 'appendEntries', to, args }),
      setTimer: (name, min, max = min) => this.#emit({ type: 'setTimer', name, min, max }),
      clearTimer: (name) => this.#emit({ type: 'clearTimer', name }),
      persist: () => this.#persist(),
      apply: (index, command) => this.#emit({ type: 'apply', index, command }),
      print: (text) => this.print(text),
    };
    const raft = new this.#class(env, { currentTerm: saved.currentTerm, votedFor: saved.votedFor, log, ...(given && { given }) });
    for (const name of HANDLERS) if (typeof raft[name] !== 'function') throw new TypeError(`the class has no method ${name}`);
    this.#raft = raft;
  }

  #persist(): void {
    if (this.#raft === undefined) return;
    const { currentTerm, votedFor, log } = this.#raft;
    this.#emit({ type: 'persist', currentTerm, votedFor, log: takeChange(this.#persisted, log) });
  }

  #emit(effect: Effect): void {
    if (this.#effects.length > EFFECT_LIMIT) throw new RangeError('too many effects');
    this.#effects.push(JSON.stringify(effect));
  }

  #state(): object {
    const { role, currentTerm, votedFor, commitIndex, log, nextIndex, matchIndex } = this.#raft as Raft;
    const state = { role, currentTerm, votedFor, commitIndex, log: takeChange(this.#reported, log) };
    if (role !== 'leader') return state;
    return { ...state, nextIndex: byPeer(nextIndex, this.#peers), matchIndex: byPeer(matchIndex, this.#peers) };
  }
}

const HANDLERS = ['onTimer', 'onCommand', 'onRequestVote', 'onRequestVoteReply', 'onAppendEntries', 'onAppendEntriesReply'] as const;

/** Returns how `log` differs from `known`, and updates `known`. Entries are frozen, so the same object is the same entry. */
function takeChange(known: LogEntry[], log: readonly LogEntry[]): LogChange | undefined {
  if (!Array.isArray(log) || log[0]?.term !== 0) throw new TypeError('log must be an array that keeps the placeholder of term 0 at log[0]');
  const common = Math.min(known.length, log.length);
  let from = 1;
  while (from < common && known[from] === log[from]) from++;
  if (from === known.length && from === log.length) return undefined;
  const entries = log.slice(from);
  known.length = from;
  for (const entry of entries) known.push(Object.freeze(entry));
  return { from, entries };
}

function byPeer(indexes: Record<number, number> | undefined, peers: readonly number[]): object | undefined {
  if (indexes === undefined || indexes === null) return undefined;
  const picked: Record<number, number | undefined> = {};
  for (const peer of peers) picked[peer] = indexes instanceof Map ? indexes.get(peer) : indexes[peer];
  return picked;
}
