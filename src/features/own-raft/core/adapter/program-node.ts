/**
 * The adapter: a node that runs a Raft program in place of the etcd core. It knows the program only as a function from input lines to
 * output lines, so native classes, the sandbox, child processes and recordings all give the same frames.
 *
 * To run a built-in program, write a class that implements `Raft` (host.ts), and set the cluster's `algorithm`:
 *
 *     const program = nativeProgram((config) => MyRaft);   // `config` has the timing options, in ticks of `config.algorithm.tick`
 *     const run = new LocalRun({ ...DEFAULT_SETUP, algorithm: 'paper' }, seed, { program });
 *
 * The session, the node workers and the commands get their program from `loadAlgorithm` in ../algorithm.ts. A node starts from the state
 * on its disk (saved-file.ts). Each frame lists its calls in `frame.handled`, with their arguments, effects and states.
 */
import {
  type AnyNode,
  type GivenVolatileState,
  lifeless,
  type NodeConfig,
  type NodeFailure,
  type NodeInput,
  type NodeOutput,
  Outbox,
  type Program,
} from '#node';
import type { Disk } from '#wal';
import { Host, type RaftClass } from './host.ts';
import { EntryEncoder } from './messages.ts';
import { trustedOutput } from './output.ts';
import { type Dialogue, type DirectCall, durableView, ProgramProcess } from './program-process.ts';
import { readSaved, writeSaved } from './saved-file.ts';
import { retainedEntries, snapshotOf } from './snapshots.ts';

/** Returns the output line for an input line. It reports its own failures as lines too; see `problemLine`. */
export type Connection = (line: string) => string;

/** Returns a program whose nodes are instances of a class. Only for trusted code: there is no sandbox. */
export function nativeProgram(classOf: (config: NodeConfig) => RaftClass): Program {
  return connectedProgram((config) => connectionTo(classOf(config)));
}

/** Like `nativeProgram`, for a class that follows the paper. Its calls are narrated with the paper's reasons instead of as a trace. */
export function builtInProgram(classOf: (config: NodeConfig) => RaftClass): Program {
  const createNode = (config: NodeConfig, disk: Disk): AnyNode => {
    const node = new ProgramNode(config, disk, directCallOf(classOf(config), config.id));
    // With direct calls, the dialogue yields no line.
    return { disk, handle: (input) => node.handle(input).next().value as NodeOutput };
  };
  return { ...connectedProgram((config) => connectionTo(classOf(config)), true), unrecorded: { createNode } };
}

function directCallOf(raft: RaftClass, node: number): DirectCall {
  const host = new Host(raft);
  return (context) => {
    try {
      return trustedOutput(host.answerDirectly(node, context.input), context);
    } catch (error) {
      // Impossible given logs can make even the paper's algorithm fail.
      return { problem: { kind: 'exception', text: String(error) } };
    }
  };
}

function connectionTo(raft: RaftClass): Connection {
  const host = new Host(raft);
  return (line) => host.answer(line);
}

/** `connect` is called once for each node of each run. */
export function connectedProgram(connect: (config: NodeConfig) => Connection, isBuiltIn = false): Program {
  return {
    createNode(config: NodeConfig, disk: Disk): AnyNode {
      const [node, answer] = [new ProgramNode(config, disk), connect(config)];
      const change = config.algorithm?.change;
      const origin = { isBuiltIn, ...(change !== undefined && { change }) };
      const handle = (input: NodeInput): NodeOutput => {
        const dialogue = node.handle(input);
        let step = dialogue.next();
        while (!step.done) step = dialogue.next(answer(step.value));
        const { handled } = step.value;
        return isBuiltIn && handled ? { ...step.value, handled: handled.map((call) => ({ ...call, ...origin })) } : step.value;
      };
      return { disk, handle };
    },
  };
}

/** Like `connectedProgram`, for a program that answers from another thread. Only a session can run it. */
export function remoteProgram(connect: (config: NodeConfig) => (line: string) => Promise<string>): Program {
  return {
    isRemote: true,
    createNode(config: NodeConfig, disk: Disk): AnyNode {
      const [node, answer] = [new ProgramNode(config, disk), connect(config)];
      const handleLater = async (input: NodeInput): Promise<NodeOutput> => {
        const dialogue = node.handle(input);
        let step = dialogue.next();
        while (!step.done) step = dialogue.next(await answer(step.value));
        return step.value;
      };
      const handle = (): never => {
        throw new Error('A remote program cannot answer at once. Call handleLater.');
      };
      return { disk, handle, handleLater };
    },
  };
}

class ProgramNode {
  readonly #config: NodeConfig;
  readonly #disk: Disk;
  readonly #direct: DirectCall | undefined;
  readonly #out = new Outbox();
  #process: ProgramProcess | undefined;
  /** Used up by the first start. */
  #given: GivenVolatileState | undefined;

  constructor(config: NodeConfig, disk: Disk, direct?: DirectCall) {
    this.#direct = direct;
    this.#config = config;
    this.#disk = disk;
    const { given } = config;
    if (given === undefined || disk.image().files.length > 0) return;
    const entries = given.entries.map(({ term, data }) => ({ term, command: new TextDecoder().decode(data) }));
    const snapshot = given.snapshot === undefined ? {} : { snapshot: snapshotOf(entries.slice(0, given.snapshot)) };
    writeSaved(disk, readSaved(disk), { currentTerm: given.hardState.term, votedFor: given.hardState.vote || null, entries, ...snapshot });
    this.#given = given.volatile;
  }

  *handle(input: NodeInput): Dialogue<NodeOutput> {
    if (input.type === 'start') {
      this.#process = new ProgramProcess(this.#config, input, readSaved(this.#disk), this.#out, this.#given, this.#direct);
      this.#given = undefined;
    }
    const process = this.#process;
    if (input.type === 'crash') this.#out.facts.push({ type: 'Crashed', lostOps: 0, lostBytes: 0, keptOps: 0 });
    if (process === undefined || input.type === 'crash') return this.#end(undefined);
    const { saved } = process;
    const handled = yield* process.handle(input);
    writeSaved(this.#disk, saved, process.saved);
    const problem = handled.at(-1)?.problem;
    if (problem === undefined) return Object.assign(this.#out.take(process.wakeIn(), process.delta()), { handled });
    const failure: NodeFailure = { code: 'program-failed', problem };
    this.#out.discard();
    this.#out.facts.push({ type: 'Stopped', failure });
    return { ...this.#end(failure), handled };
  }

  /** Ends the process. The node then shows what its disk holds. */
  #end(failure: NodeFailure | undefined): NodeOutput {
    this.#process = undefined;
    const stored = readSaved(this.#disk);
    // That change never reads the vote again, so the node must not be shown with one.
    const saved = this.#config.algorithm?.change === 'vote-in-memory' ? { ...stored, votedFor: null } : stored;
    if (saved !== stored) writeSaved(this.#disk, stored, saved);
    const durable = durableView(saved);
    const from = durable.snapshot.index + 1;
    const log = { snapshot: durable.snapshot, from, entries: new EntryEncoder().entries(retainedEntries(saved), from) };
    return this.#out.take(0, lifeless(failure === undefined ? 'down' : 'stopped', failure, durable, log));
  }
}
