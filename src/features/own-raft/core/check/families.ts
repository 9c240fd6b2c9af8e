/**
 * Families of runs with shapes that random faults rarely reach. Each is a script with random sizes and roles that assumes nothing about
 * the program: it only controls the links, triggers elections and writes. If a step does not come about, the script goes on regardless.
 */
import { pick } from '#proof';
import type { NodeId, Random } from '#raft';
import { type ClusterSetup, type Command, lastIdOf, lastIndexOf, type NodeView } from '#sim';
import { FIRST_STAGE_WITH_CRASHES, sized, type Trial } from './trial.ts';

/** A program that polls needs many events for each election, so a script ends at this frame. */
const MOST_EVENTS = 30_000;
/** Triggered elections before the script waits for a timeout instead. */
const CAMPAIGNS = 10;
/** Microseconds for a request and its reply over a healthy link. */
export const ROUND_TRIP = 30_000;

export class Script {
  readonly trial: Trial;
  readonly random: Random;
  /** The nodes in random order. */
  readonly nodes: readonly NodeId[];
  /** The links that stay open, so that a held message on them is not lost. */
  kept: readonly (readonly [NodeId, NodeId])[] = [];
  #writes = 0;

  constructor(trial: Trial, random: Random) {
    this.trial = trial;
    this.random = random;
    const ranked = trial.head.nodes.map(({ id }) => ({ id, rank: random.next() }));
    this.nodes = ranked.sort((a, b) => a.rank - b.rank).map(({ id }) => id);
  }

  node(id: NodeId): NodeView {
    return this.trial.head.nodes[id - 1] as NodeView;
  }

  act(command: Command): void {
    if (this.trial.head.number < MOST_EVENTS) this.trial.act(command);
  }

  until(isDone: () => boolean, micros: number): void {
    const { trial } = this;
    const end = trial.head.time + micros;
    while (!isDone() && (trial.run.due() ?? end) < end && trial.head.number < MOST_EVENTS && trial.step());
  }

  /** Runs until no message is in flight. */
  settle(): void {
    this.until(() => this.trial.head.flights.every(({ status }) => status !== 'flying'), 2 * ROUND_TRIP);
  }

  /** Leaves only the links between `centre` and each of `peers`. Among five nodes, no other node can then win. */
  connect(centre: NodeId, peers: readonly NodeId[]): void {
    const isOpen = (from: NodeId, to: NodeId): boolean =>
      (from === centre && peers.includes(to)) ||
      (to === centre && peers.includes(from)) ||
      this.kept.some((link) => from === link[0] && to === link[1]);
    const cut = this.nodes.flatMap((from) => this.nodes.filter((to) => to !== from && !isOpen(from, to)).map((to) => [from, to] as const));
    this.act({ type: 'topology', cut });
  }

  elect(node: NodeId, voters: readonly NodeId[]): void {
    const isLeader = (): boolean => this.node(node).state === 'StateLeader';
    const hasWon = (): boolean => isLeader() && voters.every((id) => this.node(id).term <= this.node(node).term);
    const { timeout, timing } = this.trial;
    this.connect(node, voters);
    for (let tries = 0; tries < CAMPAIGNS && !hasWon() && !timing.isPolled; tries++) {
      // A deposed leader must first learn of the later term.
      this.until(() => !isLeader(), timeout / 2);
      if (this.node(node).health === 'stopped') this.act({ type: 'restart', node });
      this.act({ type: 'campaign', node });
      this.until(hasWon, Math.max(ROUND_TRIP, timeout / CAMPAIGNS));
    }
    this.until(hasWon, 6 * timeout);
  }

  /** Each write has its own key, which keeps the check of linearizability short. */
  write(node: NodeId, count: number): void {
    for (let i = 0; i < count; i++) this.act({ type: 'request', node, op: { type: 'put', key: `k${++this.#writes}`, value: '1' } });
  }

  /** Holds a follower's latest reply to AppendEntries, and returns its id. */
  holdReply(follower: NodeId, leader: NodeId): number | undefined {
    const held = this.trial.head.flights.findLast(
      ({ message: { from, to, type } }) => from === follower && to === leader && type === 'MsgAppResp',
    );
    if (held === undefined) return undefined;
    this.act({ type: 'hold', message: held.id });
    this.kept = [...this.kept, [follower, leader]];
    return held.id;
  }

  deliver(message: number | undefined): void {
    if (message !== undefined && this.trial.head.flights.some(({ id }) => id === message)) this.act({ type: 'deliver', message });
  }

  /** Runs until the followers' logs end as the leader's does. */
  replicate(leader: NodeId, followers: readonly NodeId[]): void {
    const isLevel = (id: NodeId): boolean => compareLogs(this.node(id), this.node(leader)) === 0;
    this.until(() => followers.every(isLevel), this.trial.timeout);
  }
}

function compareLogs({ log: a }: NodeView, { log: b }: NodeView): number {
  const [last, other] = [lastIdOf(a), lastIdOf(b)];
  return last.term - other.term || last.index - other.index;
}

/** A leader's entries reach one follower and are overwritten. It is elected again, and may get that follower's old reply only then. */
function reelection(script: Script, turn: number): void {
  if (turn % 4 === 3) return doubleReelection(script);
  const [leader = 1, follower = 2, rival = 3, fourth = 4, fifth = 5] = script.nodes;
  const count = 2 + script.random.below(3);
  script.elect(leader, [follower, rival, fourth, fifth]);
  script.settle();
  script.connect(leader, [follower]);
  script.write(leader, count);
  script.replicate(leader, [follower]);
  const held = turn % 2 === 1 ? undefined : script.holdReply(follower, leader);
  if (held === undefined) script.settle();
  script.elect(rival, [leader, fourth, fifth]);
  script.write(rival, 1);
  script.replicate(rival, [leader, fourth, fifth]);
  script.elect(leader, [rival, fourth, fifth]);
  script.connect(leader, [rival]);
  script.write(leader, count);
  script.replicate(leader, [rival]);
  script.deliver(held);
  script.settle();
  script.kept = [];
  script.elect(fourth, [follower, fifth]);
}

/** The same happens twice, so that the leader's old replies come from a majority. */
function doubleReelection(script: Script): void {
  const [leader = 1, first = 2, second = 3, fourth = 4, fifth = 5] = script.nodes;
  const others = [first, second, fourth, fifth];
  const loseEntries = (follower: NodeId, rival: NodeId): number | undefined => {
    script.elect(leader, others);
    script.settle();
    script.connect(leader, [follower]);
    script.write(leader, 4);
    script.replicate(leader, [follower]);
    const held = script.holdReply(follower, leader);
    const peers = script.nodes.filter((id) => id !== rival);
    script.elect(rival, peers);
    script.write(rival, 1);
    script.replicate(rival, peers);
    return held;
  };
  const replies = [loseEntries(first, second), loseEntries(second, fourth)];
  script.elect(leader, others);
  script.connect(leader, []);
  script.write(leader, 1);
  for (const reply of replies) script.deliver(reply);
  script.settle();
  script.kept = [];
  script.elect(fourth, [first, second, fifth]);
}

/** Figure 8 of the paper: an entry of an earlier term reaches a majority, and a leader that lacks it is elected. */
function figure8(script: Script): void {
  const [s1 = 1, s2 = 2, s3 = 3, s4 = 4, s5 = 5] = script.nodes;
  script.elect(s1, [s2, s3, s4, s5]);
  script.settle();
  script.connect(s1, [s2]);
  script.write(s1, 1 + script.random.below(2));
  script.replicate(s1, [s2]);
  script.elect(s5, [s3, s4]);
  script.connect(s5, []);
  script.write(s5, 1);
  script.elect(s1, [s2, s3]);
  // A program with a no-op entry sends it with the old entries, unless its batches are small.
  script.until(() => lastIndexOf(script.node(s3).log) >= lastIndexOf(script.node(s2).log), script.trial.timeout);
  script.settle();
  script.connect(s1, [s2]);
  script.write(s1, script.random.below(2));
  script.elect(s5, [s3, s4]);
}

/** Several leaders in turn each give a minority or a majority many entries, so that the logs diverge over many terms. */
function divergingLogs(script: Script): void {
  const { random, nodes } = script;
  const rounds = 3 + random.below(3);
  // One round in about three runs exceeds a batch of 64 entries.
  const longRound = random.below(3 * rounds);
  for (let round = 0; round < rounds; round++) {
    const votersOf = (node: NodeId) => nodes.filter((id) => id !== node && compareLogs(script.node(id), script.node(node)) <= 0);
    const electable = nodes.filter((id) => votersOf(id).length >= 2);
    const challengers = electable.filter((id) => script.node(id).state !== 'StateLeader');
    const leader = pick(random, challengers.length > 0 ? challengers : electable);
    const voters = votersOf(leader).slice(0, 2 + random.below(2));
    script.elect(leader, voters);
    const reached = voters.slice(0, pick(random, [0, 1, 1, 2]));
    script.connect(leader, reached);
    script.write(leader, round === longRound ? 70 : pick(random, [2, 4, 12]));
    script.replicate(leader, reached);
  }
}

/** A follower lags, catches up and may restart, and only then gets the first request that was sent to it. Three nodes suffice. */
export function playLateRequest(trial: Trial, random: Random): void {
  trial.boot();
  const script = new Script(trial, random);
  const [leader = 1, follower = 2, ...others] = script.nodes;
  const request = () =>
    trial.head.flights.find(({ status, message }) => status === 'flying' && message.to === follower && message.type === 'MsgApp');
  script.elect(leader, [follower, ...others]);
  script.settle();
  script.connect(leader, others);
  script.write(leader, 2);
  script.until(() => script.node(leader).commit === lastIndexOf(script.node(leader).log), trial.timeout);
  script.connect(leader, [follower]);
  script.until(() => request() !== undefined, trial.timeout);
  const message = request()?.id;
  if (message === undefined) return;
  script.act({ type: 'hold', message });
  script.replicate(leader, [follower]);
  if (trial.stage >= FIRST_STAGE_WITH_CRASHES) {
    script.act({ type: 'crash', node: follower });
    script.act({ type: 'restart', node: follower });
    script.until(() => script.node(follower).health === 'up', ROUND_TRIP);
  }
  script.deliver(message);
  script.settle();
}

const FAMILIES: readonly ((script: Script, turn: number) => void)[] = [reelection, figure8, divergingLogs];

/** The families need five nodes, which given logs may not have. */
export function fitsFamilies(cluster: ClusterSetup): boolean {
  return sized(cluster, 5).voters === 5;
}

/** Plays a run on a new trial of five nodes. The families take turns by `number`. */
export function playFamily(trial: Trial, random: Random, number: number): void {
  trial.boot();
  FAMILIES[number % FAMILIES.length]?.(new Script(trial, random), Math.floor(number / FAMILIES.length));
}
