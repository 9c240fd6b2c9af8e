/** What every command of etcdctl has: its arguments, a client, and a way to end with an error. */
import { latin1Bytes } from '#common';
import { quote } from '#raft';
import { type EtcdError, isError } from '../../api/errors.ts';
import { type Bytes, bytesOfText } from '../../bytes.ts';
import { RemoteClient } from '../../client/remote-client.ts';
import { type Task, waitFor } from '../../server/task.ts';
import type { Process } from '../world.ts';
import type { CommandLine, Flag, Flags } from './flags.ts';
import { bigintOf, numberProblem, UnknownFlag } from './flags.ts';

/** etcdctl's exit codes. */
export const EXIT = { error: 1, connection: 2, input: 3, feature: 4, interrupted: 5, args: 128 } as const;

/** Ends the command: `Error: TEXT`, and the exit code. */
export class Failure extends Error {
  readonly exit: number;

  constructor(exit: number, text: string) {
    super(text);
    this.exit = exit;
  }
}

export const GLOBAL_FLAGS: readonly Flag[] = [
  { name: 'endpoints', kind: 'list', fallback: '127.0.0.1:2379' },
  { name: 'write-out', short: 'w', kind: 'text', fallback: 'simple' },
  { name: 'hex', kind: 'bool' },
  { name: 'debug', kind: 'bool' },
  { name: 'command-timeout', kind: 'duration', fallback: '5s' },
  { name: 'dial-timeout', kind: 'duration', fallback: '2s' },
  { name: 'keepalive-time', kind: 'duration', fallback: '2s' },
  { name: 'keepalive-timeout', kind: 'duration', fallback: '6s' },
  { name: 'user', kind: 'text' },
  { name: 'password', kind: 'text' },
  { name: 'insecure-transport', kind: 'bool', fallback: 'true' },
  { name: 'insecure-skip-tls-verify', kind: 'bool' },
  { name: 'insecure-discovery', kind: 'bool', fallback: 'true' },
  { name: 'cert', kind: 'text' },
  { name: 'key', kind: 'text' },
  { name: 'cacert', kind: 'text' },
  { name: 'discovery-srv', short: 'd', kind: 'text' },
  { name: 'discovery-srv-name', kind: 'text' },
  { name: 'help', short: 'h', kind: 'bool' },
];

/** Global flags of etcdctl 3.6 that are not simulated. */
export const OMITTED_GLOBAL_FLAGS: readonly string[] = ['max-request-bytes', 'max-recv-bytes'];

/** Throws a clearer failure if `error` is about one of the `omitted` flags, which the real program knows. */
export function refuseOmittedFlag(error: unknown, omitted: readonly string[]): void {
  if (error instanceof UnknownFlag && omitted.includes(error.flag)) throw new Failure(EXIT.feature, `--${error.flag} is not simulated`);
}

const FORMATS = ['simple', 'json', 'fields', 'table', 'protobuf'] as const;
export type Format = (typeof FORMATS)[number];

export class Cli {
  readonly process: Process;
  readonly args: readonly string[];
  readonly rest: number | undefined;
  readonly flags: Flags;

  constructor(process: Process, { args, flags, rest }: CommandLine) {
    this.process = process;
    this.args = args;
    this.flags = flags;
    this.rest = rest;
  }

  /** The endpoints as they were given. */
  get endpoints(): readonly string[] {
    return this.flags.text('endpoints').split(',');
  }

  /** Calls of it end after --command-timeout. */
  client(endpoints = this.endpoints): RemoteClient {
    return this.clientWithin(this.flags.duration('command-timeout'), endpoints);
  }

  /** Calls of it take as long as they take. */
  patientClient(): RemoteClient {
    return this.clientWithin(Number.POSITIVE_INFINITY, this.endpoints);
  }

  private clientWithin(timeout: number, endpoints: readonly string[]): RemoteClient {
    // Wherever etcdctl makes a client, it looks at the format first.
    if (!FORMATS.some((format) => format === this.flags.text('write-out'))) throw new Failure(EXIT.feature, 'unsupported output format');
    if (endpoints.join('') === '') throw new Failure(EXIT.connection, 'etcdclient: no available endpoints');
    return new RemoteClient(this.process.world, endpoints, timeout, this.process.beside);
  }

  get format(): Format {
    return FORMATS.find((format) => format === this.flags.text('write-out')) ?? 'simple';
  }

  line(text: Bytes): void {
    this.process.stdout.writeLine(text);
  }

  complain(text: string): void {
    this.process.stderr.writeLine(bytesOfText(text));
  }

  *sleep(milliseconds: number): Task<void> {
    const end = this.process.world.now + milliseconds;
    yield* waitFor(() => this.process.world.now >= end || undefined);
  }
}

/** The answer, or the end of the command. */
export function expectAnswer<T extends object>(answer: T | EtcdError, exit: number = EXIT.error, say = (text: string) => text): T {
  if (isError(answer)) throw new Failure(exit, say(answer.text));
  return answer;
}

/** A lease, or a member, by its hexadecimal digits. */
export function idOf(text: string, name: 'ParseInt' | 'ParseUint', say: (problem: string) => string): bigint {
  const problem = numberProblem(text, name, 16);
  if (problem !== undefined) throw new Failure(EXIT.args, say(problem));
  return bigintOf(text, 16);
}

export function leaseOf(text: string): bigint {
  return idOf(text, 'ParseInt', (problem) => `bad lease ID arg (${problem}), expecting ID in Hex`);
}

/** Sixteen places with zeros in front, as leases are printed. */
export function leaseText(id: bigint): string {
  return id < 0n ? `-${(-id).toString(16).padStart(15, '0')}` : id.toString(16).padStart(16, '0');
}

/** Sixteen places with blanks in front, as members are printed in sentences. */
export function memberText(id: bigint): string {
  return id.toString(16).padStart(16);
}

/** As Go writes a text in quotes. */
export function goQuoted(text: string): string {
  return quote(latin1Bytes(bytesOfText(text)));
}

/** What Go says of a program that is not there. */
export function notFound(program: string): string {
  return `exec: ${goQuoted(program)}: executable file not found in $PATH`;
}
