/** The seeded runs whose sentences are checked. */
import { Random } from '#raft';
import { leaderOf } from '#sim';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';
import { randomRun } from '../../src/view/summary/random-run.testkit.ts';

const CORE_RULES = ['M01', 'M04', 'M06', 'M07', 'M13'];
const PAPER_RULES = ['vote-for-any-log', 'commit-any-term', 'vote-twice', 'always-truncate', 'check-index-only'];

/** One run in three has a changed rule, and one in five a client that retries. */
export function runOf(seed) {
  const isPaper = [1, 4].includes(seed % 7);
  const rule = isPaper ? { change: PAPER_RULES[seed % 5] } : { brokenRules: [CORE_RULES[seed % 5]] };
  return randomRun(seed, { ...(seed % 3 === 0 && rule), ...(seed % 5 === 1 && { clientRetries: 2, callTimeout: 300_000 }) });
}

const CLUSTERS = [
  {},
  { algorithm: 'paper' },
  { snapshotEvery: 2, catchUpEntries: 1 },
  { preVote: true, checkQuorum: true },
  { voters: 3 },
  { brokenRules: ['M06'] },
  { leaseReads: true, checkQuorum: true },
  { loss: 100 },
];

/**
 * Returns a run like those that a lecturer improvises, in which single messages are dropped, elections are forced and the power fails.
 * One run in three is manual, one in five has steady writes, and one in four waits in joint consensus if its algorithm has that.
 */
export function improvisedRun(seed) {
  const random = new Random(seed, 2);
  const pick = (items) => items[random.below(items.length)];
  const run = new SettlingRun(CLUSTERS[Math.floor(seed / 2) % CLUSTERS.length], seed);
  run.settle();
  const isManual = seed % 3 === 0;
  if (isManual) run.give({ type: 'manual', on: true });
  else if (seed % 5 === 0) run.give({ type: 'write-every', micros: 50_000 });
  if (seed % 4 === 1 && run.world.setup.algorithm === undefined) run.give(jointChange(run.world.head)).settle();
  const moves = movesOf(run, pick, isManual);
  for (let round = 1; round <= 8; round += 1) {
    pick(moves)(round);
    if (random.below(4) > 0) run.settle();
  }
  return run;
}

function jointChange(frame) {
  const node = leaderOf(frame)?.id ?? 1;
  const changes = [{ type: 'ConfChangeRemoveNode', nodeId: (node % frame.nodes.length) + 1 }];
  return { type: 'conf-change', node, changes, transition: 'ConfChangeTransitionJointExplicit', v1: false };
}

function movesOf(run, pick, isManual) {
  const head = () => run.world.head;
  const ids = head().nodes.map(({ id }) => id);
  const leader = () => pick(head().nodes.filter(({ state }) => state === 'StateLeader'))?.id ?? pick(ids);
  const asked = () => pick([leader(), leader(), pick(ids)]);
  const onNodes = (type, nodes) => run.give(...nodes.map((node) => ({ type, node })));
  const idsWith = (passes) => ids.filter((id) => passes(head().nodes[id - 1]));
  const dropSome = () => {
    if (!isManual) run.wait(pick([0, 3_000, 15_000]));
    const dropped = head().flights.filter(({ status }) => status !== 'lost' && pick([true, true, false]));
    run.give(...dropped.map(({ id }) => ({ type: 'drop', message: id })));
  };
  const startElection = () => onNodes(isManual ? 'timeout' : 'campaign', [pick(ids), pick(ids)].slice(pick([0, 1])));
  const partition = () => {
    const side = ids.filter(() => pick([true, false]));
    run.give({ type: 'partition', groups: [side, ids.filter((id) => !side.includes(id))] });
  };
  const restart = () =>
    onNodes(
      'restart',
      idsWith(({ health }) => health !== 'up'),
    );
  const then = (first, second) => (round) => [first, second].map((move) => move(round));
  const write = (round) => run.write(`${round}`, asked());
  const powerFailure = () =>
    onNodes(
      'crash',
      idsWith(({ health }) => health === 'up'),
    );
  return [
    write,
    write,
    then(write, dropSome),
    then(write, dropSome),
    () => run.give({ type: 'request', node: asked(), op: { type: 'get', key: 'x' } }),
    dropSome,
    startElection,
    then(startElection, dropSome),
    () => onNodes('crash', [asked()]),
    () => onNodes('crash', [pick(ids)]),
    restart,
    then(powerFailure, restart),
    partition,
    () => run.give({ type: 'cut', from: leader(), to: pick(ids), both: pick([true, false]) }),
    () => run.give({ type: 'heal-all' }),
    () => onNodes(pick(['pause', 'resume']), [asked()]),
  ];
}

/** Returns a run of the default cluster with nothing but writes, crashes and partitions. */
export function ordinaryRun(seed) {
  const random = new Random(seed, 8);
  const pick = (items) => items[random.below(items.length)];
  const run = new SettlingRun({}, seed);
  const nodes = () => run.world.head.nodes;
  const ids = nodes().map(({ id }) => id);
  const moves = [
    (round) => run.write(`${round}`),
    (round) => run.write(`${round}`, pick(ids)),
    () => run.give({ type: 'crash', node: pick([leaderOf(run.world.head)?.id ?? 1, pick(ids)]) }),
    () => run.give(...nodes().flatMap(({ id, health }) => (health === 'down' ? { type: 'restart', node: id } : []))),
    () => run.give({ type: 'partition', groups: Object.values(Object.groupBy(ids, () => pick([0, 1]))) }),
    () => run.give({ type: 'heal-all' }),
  ];
  for (let round = 0; round <= 6; round += 1) {
    run.settle();
    if (round < 6) pick(moves)(round);
  }
  return run;
}
