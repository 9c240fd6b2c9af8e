/** Steers a run on the paper's algorithm with ordinary commands: elections, writes, restarts, and lost or held messages. */
import type { NodeId, Random } from '#raft';
import {
  type ClusterSetup,
  type Command,
  DEFAULT_SETUP,
  type Flight,
  type Frame,
  type GivenLogs,
  LocalRun,
  lastIdOf,
  type NodeView,
  type RunOptions,
} from '#sim';
import type { Act, Scenario } from '../scenario.ts';
import { shuffled } from '../shuffled.ts';

/** No election timer expires by itself, and a held message can be overtaken. */
export const ROUND_CLUSTER: ClusterSetup = {
  ...DEFAULT_SETUP,
  voters: 3,
  algorithm: 'paper',
  electionTick: 2_000,
  heartbeatTick: 120,
  jitter: 0,
  flushJitter: 0,
  reorder: true,
};

/** The nodes that a sender's requests reach. Its other requests are lost. */
interface Reach {
  readonly votes?: readonly NodeId[];
  readonly entries?: readonly NodeId[];
  /** The request to this node is held until `release`. */
  readonly late?: NodeId;
  /** The first request to this node arrives twice. */
  readonly repeats?: NodeId;
  readonly losesReplies?: true;
}

export class Director {
  /** The student's node. */
  readonly you: NodeId;
  readonly nodes: readonly NodeId[];
  readonly random: Random;
  readonly #run: LocalRun;
  readonly #acts: Act[] = [];
  #lastValue: number;

  /** All nodes begin with the same `length` committed entries. */
  constructor(random: Random, length: number, options: RunOptions, cluster = ROUND_CLUSTER) {
    this.nodes = Array.from({ length: cluster.voters }, (_, at) => at + 1);
    this.random = random;
    this.you = 1 + random.below(this.nodes.length);
    this.#lastValue = length;
    let term = 1;
    const entries = Array.from({ length }, (_, at) => {
      term += random.below(2);
      return { term, command: `x=${at + 1}` };
    });
    const given: GivenLogs = this.nodes.map(() => ({ entries, term, vote: 0, commit: length, down: false }));
    this.#run = new LocalRun({ ...cluster, given }, 1, { program: options.program?.unrecorded ?? options.program });
    while (this.#run.isStarting()) this.#run.step();
  }

  get frames(): readonly Frame[] {
    return this.#run.frames;
  }

  get logLength(): number {
    return Math.max(...this.nodes.map((id) => this.#node(id).log.length));
  }

  scenario(name: string): Scenario {
    return { version: 1, name, seed: 1, cluster: this.#run.setup, acts: this.#acts };
  }

  /** The two other nodes. A leader comes first, which saves an election. */
  others(): readonly [NodeId, NodeId] {
    const [a = 0, b = 0] = shuffled(
      this.nodes.filter((id) => id !== this.you),
      this.random,
    );
    return this.#leads(b) ? [b, a] : [a, b];
  }

  chance(): boolean {
    return this.random.below(2) === 0;
  }

  /** Starts one election in the node's next term. */
  timeOut(node: NodeId, reach: Reach): void {
    // A leader has no election timer.
    if (this.#node(node).state === 'StateLeader') this.restart(node);
    this.#act({ type: 'campaign', node });
    this.#settle(node, reach);
  }

  /** Starts an election in a term that no node has reached. */
  campaign(node: NodeId, reach: Reach): void {
    while (this.#node(node).term < this.#highestTerm()) this.timeOut(node, {});
    this.timeOut(node, reach);
  }

  /** Makes a node the leader that all follow, unless it already leads the newest term. */
  lead(node: NodeId): void {
    if (!this.#leads(node)) this.campaign(node, { votes: this.nodes, entries: this.nodes });
  }

  write(leader: NodeId, reach: Reach, count = 1): void {
    for (let left = count; left > 0; left--) {
      this.#lastValue = (this.#lastValue % 9) + 1;
      this.#act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: `${this.#lastValue}` } });
      this.#settle(leader, left === 1 ? reach : {});
    }
  }

  /** Waits for the leader's next request to a peer, and for all that follows from it. */
  heartbeat(leader: NodeId, peer: NodeId): void {
    const isSent = (): boolean => this.#flying().some(({ message }) => message.from === leader && message.to === peer);
    while (!isSent() && this.#node(leader).state === 'StateLeader') {
      for (const { id } of this.#flying()) this.#act({ type: 'drop', message: id });
      this.#run.step();
    }
    this.#settle(leader, { entries: [peer] }, this.#run.head.number);
  }

  release(): void {
    for (const { id } of this.#run.head.flights.filter(({ status }) => status === 'held')) this.#act({ type: 'release', message: id });
    this.#settle(0, {}, this.#run.head.number);
  }

  restart(node: NodeId): void {
    this.#act({ type: 'crash', node });
    this.#act({ type: 'restart', node });
    this.#settle(node, {});
  }

  /** Brings all nodes to the same term and log. */
  converge(): void {
    const last = (id: NodeId): ReturnType<typeof lastIdOf> => lastIdOf(this.#node(id).log);
    const byLog = (a: NodeId, b: NodeId): number => last(b).term - last(a).term || last(b).index - last(a).index;
    const [best = 0] = [...this.others(), this.you].sort((a, b) => byLog(a, b) || Number(this.#leads(b)) - Number(this.#leads(a)));
    const lags = (id: NodeId): boolean => byLog(id, best) !== 0 || this.#node(id).term !== this.#node(best).term;
    if (this.nodes.some(lags)) this.lead(best);
    for (const id of this.nodes) if (lags(id)) this.heartbeat(best, id);
  }

  /** Runs until no message or disk write is pending. Requests that were sent up to the frame `admitted` arrive, and later heartbeats are lost. */
  #settle(sender: NodeId, { votes = [], entries = [], late, repeats, losesReplies }: Reach, admitted = 0): void {
    let repeated: Flight | undefined;
    for (;;) {
      if (repeated === undefined) {
        repeated = this.#flying().find(({ message }) => message.from === sender && message.to === repeats);
        if (repeated !== undefined) this.#act({ type: 'duplicate', message: repeated.id });
      }
      for (const { id, message, sentIn } of this.#flying()) {
        if ((message.type.endsWith('Resp') && !losesReplies) || sentIn <= admitted) continue;
        const isWanted = message.from === sender && this.frames[sentIn]?.event.type !== 'timer';
        if (isWanted && message.to === late) this.#act({ type: 'hold', message: id });
        else if (!isWanted || !(message.type === 'MsgVote' ? votes : entries).includes(message.to))
          this.#act({ type: 'drop', message: id });
      }
      if (this.#flying().length === 0 && this.#run.head.nodes.every(({ flushDue, health }) => flushDue === 0 && health === 'up')) return;
      this.#run.step();
    }
  }

  #act(command: Command): void {
    this.#acts.push({ after: this.#run.head.number, command });
    this.#run.act(command);
  }

  #flying(): readonly Flight[] {
    return this.#run.head.flights.filter(({ status }) => status === 'flying');
  }

  #node(id: NodeId): NodeView {
    return this.#run.head.nodes[id - 1] as NodeView;
  }

  #highestTerm(): number {
    return Math.max(...this.nodes.map((id) => this.#node(id).term));
  }

  #leads(id: NodeId): boolean {
    return this.#node(id).state === 'StateLeader' && this.#node(id).term === this.#highestTerm();
  }
}
