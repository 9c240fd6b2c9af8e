/** Seeded runs whose faults stay in place: one-way cuts, slow disks, pauses, crashes, filters, held links and membership changes. */
import type { ConfChangeType, NodeId } from '#raft';
import { Random } from '#raft';
import type { Act, Scenario } from '#scenario';
import type { ClusterSetup, Command, Frame } from '#sim';
import { DEFAULT_SETUP, LocalRun, leaderOf, SENT_TYPES } from '#sim';
import { runFor } from './claim.testkit.ts';

export interface FaultyRun {
  readonly scenario: Scenario;
  /** Stopped at the last command. */
  readonly run: LocalRun;
}

/** The same seed gives the same run, so a second call forks it. */
export function faultyRun(seed: number): FaultyRun {
  const random = new Random(seed, 0xfa17);
  const cluster = randomSetup(random);
  const run = new LocalRun(cluster, seed);
  const acts: Act[] = [];
  run.runTo(10 + random.below(120));
  const act = (command: Command): void => {
    acts.push({ after: run.head.number, command });
    run.act(command);
  };
  const first = leaderOf(run.head);
  if (first !== undefined && random.below(5) === 0) {
    // Starts with two leaders, which random faults rarely produce.
    act({ type: 'partition', groups: [run.head.nodes.map(({ id }) => id).filter((id) => id !== first.id)] });
    runFor(run, 400_000);
  }
  for (let left = 1 + random.below(9); left > 0; left--) {
    run.runTo(run.head.number + pick(random, [0, 1, 3, 8, 20, 60]));
    act(random.below(3) === 0 ? request(random, run.head) : fault(random, run.head));
  }
  if (random.below(4) === 0) act({ type: 'flush-latency', node: someNode(random, run.head), micros: 40_000 });
  // Requests and faults in quick succession leave requests half done.
  for (let left = random.below(6); left > 0; left--) {
    run.runTo(run.head.number + random.below(7));
    act(random.below(4) === 0 ? fault(random, run.head) : request(random, run.head));
    if (random.below(8) === 0) act({ type: 'hold', message: run.head.flights.at(-1)?.id ?? 1 });
  }
  return { scenario: { version: 1, name: `faults ${seed}`, seed, cluster, acts }, run };
}

function pick<T>(random: Random, choices: readonly T[]): T {
  return choices[random.below(choices.length)] as T;
}

function randomSetup(random: Random): ClusterSetup {
  const oneIn = (count: number): boolean => random.below(count) === 0;
  const checkQuorum = oneIn(2);
  return {
    ...DEFAULT_SETUP,
    voters: pick(random, [1, 2, 3, 3, 3, 4, 5, 5, 5, 5]),
    learners: oneIn(6) ? 1 : 0,
    preVote: oneIn(2),
    checkQuorum,
    leaseReads: checkQuorum && oneIn(4),
    asyncStorageWrites: oneIn(4),
    ticksWaitForDisk: oneIn(2),
    stepDownOnRemoval: !oneIn(4),
    disableProposalForwarding: oneIn(10),
    maxSizePerMsg: pick(random, [0, 1_024]),
    maxInflightMsgs: pick(random, [1, 8]),
    snapshotEvery: pick(random, [0, 0, 2]),
    catchUpEntries: pick(random, [0, 2]),
    reorder: oneIn(4),
    loss: oneIn(10) ? 50 : 0,
    duplicate: oneIn(10) ? 100 : 0,
    clientRetries: oneIn(8) ? 2 : 0,
    callTimeout: pick(random, [150_000, 1_000_000, 1_000_000]),
    brokenRules: [],
  };
}

/** Prefers the leader, because most claims are about it. */
function someNode(random: Random, frame: Frame): NodeId {
  const leader = random.below(3) === 0 ? leaderOf(frame)?.id : undefined;
  return leader ?? 1 + random.below(frame.nodes.length);
}

function request(random: Random, frame: Frame): Command {
  const node = someNode(random, frame);
  return {
    type: 'request',
    node,
    op: random.below(2) === 0 ? { type: 'get', key: 'x' } : { type: 'put', key: 'x', value: `${frame.number}` },
  };
}

function fault(random: Random, frame: Frame): Command {
  const ids = frame.nodes.map(({ id }) => id);
  const [node, to] = [someNode(random, frame), someNode(random, frame)];
  const link = { from: node, to, both: random.below(3) === 0 };
  const leader = leaderOf(frame)?.id ?? node;
  const others = ids.filter((id) => id !== leader);
  const side = ids.filter(() => random.below(2) === 0);
  const types = [pick(random, SENT_TYPES), pick(random, ['MsgApp', 'MsgAppResp', 'MsgVote', 'MsgHeartbeat', 'MsgHeartbeatResp'] as const)];
  const type = pick(random, types);
  const filter = random.below(3) === 0 ? { drop: [], hold: [type] } : { drop: [type], hold: [] };
  const partition: Command = { type: 'partition', groups: [side, ids.filter((id) => !side.includes(id))] };
  const slowDisk: Command = { type: 'flush-latency', node, micros: pick(random, [1_500, 20_000, 40_000, 120_000, 400_000]) };
  const crashed = frame.nodes.find(({ health }) => health !== 'up')?.id ?? node;
  const change = (): ConfChangeType => pick(random, ['ConfChangeAddNode', 'ConfChangeRemoveNode', 'ConfChangeAddLearnerNode']);
  const changes = [node, to].slice(random.below(2)).map((nodeId) => ({ type: change(), nodeId }));
  return pick<Command>(random, [
    ...[partition, partition, partition, slowDisk, slowDisk, slowDisk],
    { type: 'cut', ...link },
    { type: 'topology', cut: others.map((id) => [id, leader]) },
    { type: 'topology', cut: others.map((id) => [id, leader]) },
    { type: 'partition', groups: [[leader], others] },
    { type: 'topology', cut: ids.filter((id) => id !== node).map((id) => [node, id]) },
    { type: 'partition', groups: ids.map((id) => [id, id + 1]).slice(0, -1) },
    { type: 'flush-latency', node: leader, micros: pick(random, [20_000, 60_000]) },
    { type: 'topology', cut: ids.flatMap((a) => ids.filter((b) => a !== b && random.below(3) === 0).map((b) => [a, b] as const)) },
    { type: 'heal-all' },
    { type: 'crash', node },
    { type: 'crash', node: to },
    { type: 'restart', node: crashed },
    { type: 'restart', node: crashed },
    { type: 'pause', node },
    { type: 'resume', node: frame.nodes.find(({ paused }) => paused)?.id ?? node },
    { type: 'filter', ...link, ...filter },
    { type: 'filter-all', ...filter },
    { type: 'link', ...link, hold: true },
    { type: 'link', ...link, ...pick(random, [{ latency: 40_000 }, { latency: 200_000 }, { loss: 200 }, { loss: 1_000 }]) },
    { type: 'hold', message: frame.flights.at(-1)?.id ?? 1 },
    { type: 'campaign', node },
    { type: 'conf-change', node: leader, changes, transition: 'ConfChangeTransitionAuto', v1: false },
    pick<Command>(random, [
      { type: 'add-machine' },
      { type: 'transfer-leader', node: leader, to },
      { type: 'tick-period', node, perMille: pick(random, [500, 1_100, 2_000]) },
      { type: 'fail-flush', node },
      { type: 'mute-feedback', node, on: true },
    ]),
  ]);
}
