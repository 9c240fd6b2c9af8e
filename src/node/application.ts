/**
 * A state machine that is more than a table: it has work of its own that goes on over time, proposes entries by itself, and talks to the same
 * program on other members. Whole etcd servers are such; their code is a feature, so whoever starts the page or a worker says how to fetch it.
 */
import type { ConfChangeSingle, ConfChangeV2, Index, Message, NodeId, Peer, RawNode, ReadState } from '#raft';
import type { EndpointOutcome, TerminalOp } from './etcd-protocol.ts';
import type { Outbox } from './outbox.ts';
import type { ClientRequest, MachineFact, NodeConfig } from './protocol.ts';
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

/** The code of such a program. */
export interface Program {
  start(surroundings: Surroundings): Application;
  /** What a client or a person has asked by this entry; undefined: none of them did, or the bytes say something else. */
  readEntry(data: Uint8Array): ClientRequest | undefined;
  /** What kind of request an entry is, in one short word; undefined: none that is known. */
  nameEntry(data: Uint8Array): string | undefined;
}

let fetchIt: (() => Promise<Program>) | undefined;
let program: Program | undefined;

/** Says how to get it. Once, where the page, a worker or a command begins. */
export function offerProgram(fetch: () => Promise<Program>): void {
  fetchIt = fetch;
}

/** Must be awaited before machines run it. Rejects when it cannot be fetched; the next call tries again. */
export async function prepareProgram(): Promise<void> {
  if (program !== undefined) return;
  if (fetchIt === undefined) throw new Error('nobody has said where the etcd server is');
  program = await fetchIt();
}

export function preparedProgram(): Program | undefined {
  return program;
}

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
