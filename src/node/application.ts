/**
 * A state machine that is more than a table: it has work of its own that goes on over time, proposes entries by itself, and talks to the same
 * program on other members. Whole etcd servers are such; their code is a feature, so an entry point passes it down as a `Program`.
 */
import type { ConfChangeSingle, ConfChangeV2, Index, Message, NodeId, Peer, RawNode, ReadState } from '#raft';
import type { Disk } from '#wal';
import type { EndpointOutcome, TerminalOp } from './etcd-protocol.ts';
import type { Outbox } from './outbox.ts';
import type { MachineFact, NodeConfig, NodeInput, NodeOutput } from './protocol.ts';
import type { Algorithm, ProgramCode } from './raft-program.ts';
import type { StateMachine } from './state-machine.ts';

export interface Application extends StateMachine {
  /** Ticks have passed. `connected`: members that a connection stands to now. */
  pass(ticks: number, connected: readonly NodeId[]): void;
  /** Goes on as far as it can now; it may propose, ask for read indexes and send messages. */
  resume(): void;
  /** Ticks until it wants to go on by itself; 0: never. */
  wakeIn(): number;
  /** From the same program on another member. */
  hear(message: Message): void;
  /** Somebody types at this machine. */
  type(op: TerminalOp): void;
  confirmReads(states: readonly ReadState[]): void;
  /** A committed change of members; false: all members refuse it alike. */
  applyConfChange(change: ConfChangeV2, index: Index): boolean;
  /** What a change that an operator has asked for carries along. */
  contextOf(changes: readonly ConfChangeSingle[]): Uint8Array;
  /** The founding members, as the first entries of a log name them. */
  founders(): readonly Peer[];
}

export interface Surroundings {
  readonly config: NodeConfig;
  readonly raw: RawNode;
  readonly out: Outbox;
  /** Differs between all starts of all members. */
  readonly seed: number;
}

/** A node of any kind. */
export interface AnyNode {
  readonly disk: Disk;
  handle(input: NodeInput): NodeOutput;
}

/** Code that nodes need beside the engine. Programs with different members can be merged into one. */
export interface Program {
  /** Starts the etcd server of a node whose configuration has `etcd`. */
  readonly start?: (surroundings: Surroundings) => Application;
  /** Creates a node whose configuration has `algorithm`. */
  readonly createNode?: (config: NodeConfig, disk: Disk) => AnyNode;
  /** The frame at which the run ends, if the program is a recording. */
  readonly lastFrame?: number;
}

/** The cluster options that select a program. Without `algorithm`, they select the etcd server. */
export interface ProgramNeed {
  readonly algorithm?: Algorithm | undefined;
  readonly code?: ProgramCode | undefined;
}

/** Loads a program. It is called whenever the program is needed, and rejects if the code cannot be fetched. */
export type ProgramLoader = (need?: ProgramNeed) => Promise<Program>;

// What a terminal tells.

export function jobStarted(job: number, line: string): MachineFact {
  return { type: 'JobStarted', job, line };
}

export function printed(job: number, text: string, isError: boolean): MachineFact {
  return { type: 'Printed', job, text, isError };
}

export function endpointTried(node: NodeId, call: string, outcome: EndpointOutcome): MachineFact {
  return { type: 'EndpointTried', node, call, outcome };
}

export function jobEnded(job: number, exit: number): MachineFact {
  return { type: 'JobEnded', job, exit };
}
