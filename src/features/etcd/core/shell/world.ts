/** What the programs of the terminal run in: a clock, and members that answer at their addresses. */
import type { EndpointOutcome } from '#node';
import type { Client } from '../client/client.ts';
import type { EtcdHost } from '../host/host.ts';
import type { Task, Tasks } from '../server/task.ts';
import type { Budget } from './budget.ts';
import type { Pipe } from './pipe.ts';

export interface World {
  /** Milliseconds of virtual time. */
  readonly now: number;
  /** The machine of the terminal, with its files and its etcd process. Tests of the shell alone have none. */
  readonly host?: EtcdHost;
  /** The member that listens at this host and port, for clients or for its peers; undefined: nobody does. */
  connect(address: string, port?: 'client' | 'peer'): Client | undefined;
  /** Hears how a client with several endpoints goes from one to the next. */
  tried?(address: string, call: string, outcome: EndpointOutcome): void;
}

/** What a program has of its own while it runs. */
export interface Process {
  readonly world: World;
  readonly args: readonly string[];
  /** Of what was typed, from 1: the shell's own programs name it when they complain. */
  readonly line: number;
  readonly env: ReadonlyMap<string, string>;
  readonly stdin: Pipe;
  readonly stdout: Pipe;
  readonly stderr: Pipe;
  /** Work beside its own, as long as it runs: leases that are kept alive, watches that are opened again. */
  readonly beside: Tasks;
  readonly signals: Signals;
  readonly budget: Budget;
  /** The number of programs that this one runs inside of. */
  readonly depth: number;
  /** Whether there is a program of that name. */
  knows(name: string): boolean;
  /** Runs another program as its child, with its streams; gives the exit code. */
  run(args: readonly string[], env: ReadonlyMap<string, string>): Task<number>;
}

/** Ctrl-C. Who catches it ends by itself; others are ended by it. */
export interface Signals {
  isInterrupted: boolean;
  isCaught: boolean;
  /** Commands since the line has waited for something. */
  atOnce: number;
}

/** Gives the exit code. */
export type Program = (process: Process) => Task<number>;
