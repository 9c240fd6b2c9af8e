/** Logs for generated questions. They come from runs of the real core, so they can occur. */
import type { NodeId, Random, Term } from '#raft';
import { candidaciesOf, logsOfTerms } from '#scenario';
import { type ClusterSetup, DEFAULT_SETUP, entriesOf, type Frame, LocalRun } from '#sim';

export type TermLogs = readonly (readonly Term[])[];

/** Questions stay small enough for a phone and for paper. */
const MOST_ENTRIES = 8;
const HIGHEST_TERM = 9;

/** One entry per append, so that replication can stop anywhere. No timeout expires: the script starts every election. */
const SETUP: ClusterSetup = { ...DEFAULT_SETUP, maxSizePerMsg: 0, electionTick: 100_000, heartbeatTick: 10_000, jitter: 0, flushJitter: 0 };

/** Yields the logs after each term, until they outgrow a question. */
export function* logsOfRun(nodes: number, random: Random): Generator<TermLogs> {
  const run = new LocalRun({ ...SETUP, voters: nodes }, 1, { watched: false });
  run.runTo(nodes);
  for (let isFirst = true; ; isFirst = false) {
    const leader = elect(run, random);
    if (leader === undefined) return;
    // The first leader reaches everyone. Later ones are often cut off, which makes the logs diverge.
    const reach = isFirst ? nodes : Math.max(0, random.below(nodes + 1) - 1);
    const followers = shuffled(nodes, random).filter((node) => node !== leader);
    run.act({ type: 'partition', groups: [[leader, ...followers.slice(0, reach)]] });
    for (let puts = random.below(3); puts > 0; puts--)
      run.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '1' } });
    const stop = isFirst ? Number.POSITIVE_INFINITY : run.head.number + random.below(16 * reach + 1);
    settle(run, () => run.head.number >= stop);
    run.act({ type: 'partition', groups: [] });
    settle(run);
    const logs = termsOf(run);
    if (logs.some((log) => log.length > MOST_ENTRIES || log.some((term) => term > HIGHEST_TERM))) return;
    yield logs;
  }
}

/** Lets a random node campaign among a majority that would vote for it. Undefined: only nodes that already act as leaders can win. */
function elect(run: LocalRun, random: Random): NodeId | undefined {
  const isLeader = (node: NodeId): boolean => run.head.nodes[node - 1]?.state === 'StateLeader';
  const candidacies = candidaciesOf(logsOfTerms(termsOf(run))).filter(({ node, canWin }) => canWin && !isLeader(node));
  const chosen = candidacies[random.below(Math.max(1, candidacies.length))];
  if (chosen === undefined) return undefined;
  const { node, voters, quorum } = chosen;
  const others = shuffled(run.head.nodes.length, random).filter((other) => other !== node && voters.includes(other));
  run.act({ type: 'partition', groups: [[node, ...others.slice(0, quorum - 1)]] });
  // A candidate whose term is behind needs several elections.
  for (let elections = 0; elections < HIGHEST_TERM && !isLeader(node); elections++) {
    run.act({ type: 'campaign', node });
    settle(run, () => isLeader(node));
  }
  return isLeader(node) ? node : undefined;
}

/** Runs until no message is on its way and no disk is writing, or until `isDone`. */
function settle(run: LocalRun, isDone: () => boolean = () => false): void {
  const isBusy = ({ nodes, flights }: Frame): boolean =>
    nodes.some(({ flushDue }) => flushDue > 0) || flights.some(({ status }) => status !== 'lost');
  while (isBusy(run.head) && !isDone()) run.step();
}

function termsOf(run: LocalRun): TermLogs {
  return run.head.nodes.map(({ log }) => entriesOf(log).map(({ term }) => term));
}

/** The numbers from 1 to `count` in random order. */
export function shuffled(count: number, random: Random): readonly number[] {
  const numbers: number[] = [];
  for (let next = 1; next <= count; next++) numbers.splice(random.below(next), 0, next);
  return numbers;
}
