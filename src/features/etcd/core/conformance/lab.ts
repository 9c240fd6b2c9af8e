/** An etcd cluster in the simulation that the page runs, driven through its terminals. */

import type { Host, Program } from '#node';
import type { NodeId } from '#raft';
import { type ClusterSetup, type Command, type Frame, LocalRun, leaderOf, NEW_CLUSTER } from '#sim';
import { EtcdHost } from '../host/host.ts';
import { NOTE_PREFIX } from '../host/notes.ts';
import { PROGRAM } from '../program.ts';
import type { Server } from '../server/server.ts';

/** etcd's default timing. */
export const ETCD_CLUSTER: ClusterSetup = {
  ...NEW_CLUSTER,
  voters: 3,
  electionTick: 1_000,
  heartbeatTick: 100,
  preVote: true,
  checkQuorum: true,
  etcd: true,
};

/** The transcripts were recorded on one computer, with members that were started by command lines. */
export const RECORDED_CLUSTER: ClusterSetup = {
  ...ETCD_CLUSTER,
  manualStart: true,
  latency: 200,
  jitter: 100,
  flushLatency: 300,
  flushJitter: 100,
  segmentBytes: 1_048_576,
};

/** Milliseconds after which a wait is taken to be endless. */
const PATIENCE = 600_000;

/** A typed command line and its output so far. */
export interface Typed {
  readonly node: NodeId;
  readonly job: number;
  stdout: string;
  stderr: string;
  /** The simulation's notes on how etcd differs. */
  notes: string;
  /** -1 after Ctrl-C; undefined while it runs. */
  exit: number | undefined;
}

export class Lab {
  readonly run: LocalRun;
  private readonly hosts = new Map<NodeId, Host>();
  private readonly jobs = new Map<string, Typed>();

  /** With `forgets`, only the newest frame is kept. */
  constructor(setup: ClusterSetup, seed = 1, forgets = false) {
    const program: Program = {
      start: (surroundings) => {
        const host = PROGRAM.start(surroundings);
        this.hosts.set(surroundings.config.id, host);
        return host;
      },
    };
    this.run = new LocalRun(setup, seed, { program, forgets });
  }

  /** Milliseconds. */
  get now(): number {
    return this.run.head.time / 1_000;
  }

  get leader(): NodeId {
    return leaderOf(this.run.head)?.id ?? 0;
  }

  /** For transcripts of the gRPC API, which no program of the terminal can replay. */
  serverOf(node: NodeId): Server | undefined {
    const host = this.hosts.get(node);
    return host instanceof EtcdHost && this.run.head.nodes[node - 1]?.health === 'up' ? host.member?.server : undefined;
  }

  act(command: Command, at?: number): Frame {
    return this.record(this.run.act(command, at));
  }

  /** Gives a machine an event without any effect, so that it handles what was started on its server from outside. */
  wake(node: NodeId, at?: number): void {
    this.act({ type: 'interrupt', node, job: 0 }, at);
  }

  elapse(milliseconds: number): void {
    const end = this.run.head.time + milliseconds * 1_000;
    while ((this.run.due() ?? Number.POSITIVE_INFINITY) <= end) this.step();
    this.wake(1, end);
  }

  /** Throws if the condition is never met. */
  until(isMet: () => boolean): void {
    for (const end = this.now + PATIENCE; !isMet();) {
      if (this.now > end || !this.step()) throw new Error('the simulation has not reached the expected state');
    }
  }

  /** Starts a command line and returns at once. */
  begin(node: NodeId, line: string): Typed {
    const started = this.act({ type: 'run', node, line }).facts.find((fact) => fact.type === 'JobStarted' || fact.type === 'JobInput');
    const typed = this.jobs.get(`${node} ${started?.job}`);
    if (typed === undefined) throw new Error(`n${node} has not taken the command line`);
    return typed;
  }

  /** Runs a command line to its end, or interrupts it after `patience` milliseconds. */
  type(node: NodeId, line: string, patience = 60_000): Typed {
    const typed = this.begin(node, line);
    const end = this.now + patience;
    this.until(() => typed.exit !== undefined || this.now >= end);
    if (typed.exit === undefined) this.interrupt(typed);
    this.until(() => typed.exit !== undefined);
    return typed;
  }

  interrupt({ node, job }: Typed): void {
    this.act({ type: 'interrupt', node, job });
  }

  private step(): boolean {
    const frame = this.run.step();
    return frame !== undefined && this.record(frame) === frame;
  }

  /** Throws at a violation of Raft that no fault explains. */
  private record(frame: Frame): Frame {
    const violation = frame.violations.find(({ expected }) => !expected);
    if (violation !== undefined) throw new Error(`${violation.property} is violated at n${violation.nodes.join()} in step ${frame.number}`);
    const node = frame.event.type === 'origin' ? 0 : frame.event.node;
    for (const fact of frame.facts) {
      if (!('job' in fact)) continue;
      const key = `${node} ${fact.job}`;
      if (fact.type === 'JobStarted') this.jobs.set(key, { node, job: fact.job, stdout: '', stderr: '', notes: '', exit: undefined });
      const typed = this.jobs.get(key);
      if (typed !== undefined && fact.type === 'Printed')
        typed[!fact.isError ? 'stdout' : fact.text.startsWith(NOTE_PREFIX) ? 'notes' : 'stderr'] += fact.text;
      if (typed !== undefined && fact.type === 'JobEnded') typed.exit = fact.exit;
    }
    return frame;
  }
}

/** Starts a member by its command line. Throws if that fails. */
export function startMember(lab: Lab, node: NodeId, flags: string): void {
  const { exit, stderr } = lab.type(node, `etcd ${flags}`);
  if (exit !== 0) throw new Error(stderr.trim());
}

/** Lets n1 win the first election, and waits until the members serve clients. */
export function settle(lab: Lab, nodes: readonly NodeId[]): void {
  lab.elapse(10);
  lab.act({ type: 'campaign', node: 1 });
  lab.until(() => nodes.every((node) => lab.serverOf(node)?.isSettled));
}
