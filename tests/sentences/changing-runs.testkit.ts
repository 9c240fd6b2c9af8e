/** Seeded runs with steady writes, slow and lossy links, slow disks, membership changes and given logs, and comparisons of them. */
import { Random } from '#raft';
import { logsOfTerms, readVersus } from '#scenario';
import { isFigure2Command, leaderOf } from '#sim';
import { compareOutcomes } from '#view/compare';
import { EN } from '#view/text';
import { playComparison } from '../../src/cli/compared-runs.ts';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';
import { differencesOf } from './changes-oracle.testkit.ts';
import { tellBothRuns } from './verify.testkit.ts';

const GIVEN = logsOfTerms([
  [1, 1, 4, 4],
  [1, 1, 4],
  [1, 1, 2, 2, 3],
]);
const CLUSTERS = [
  {},
  { voters: 3 },
  { voters: 3, snapshotEvery: 4, catchUpEntries: 1 },
  { voters: 3, algorithm: 'paper' },
  { voters: 3, given: GIVEN },
  { voters: 3, preVote: true, checkQuorum: true },
  { voters: 3, given: GIVEN, algorithm: 'paper' },
  { voters: 4, preVote: true },
  { voters: 3, learners: 1 },
];

/** A run with another `branch` has the same first rounds, and then moves of its own. One run in four has steady writes. */
export function changingRun(seed, branch = 0) {
  let random = new Random(seed, 5);
  const pick = (items) => items[random.below(items.length)];
  const run = new SettlingRun(CLUSTERS[seed % CLUSTERS.length], seed);
  if (run.world.setup.given !== undefined && pick([true, false])) run.give({ type: 'crash', node: 3 });
  run.settle();
  if (seed % 4 === 0) run.give({ type: 'write-every', micros: 50_000 }).wait(200_000);
  const moves = movesOf(run, pick);
  for (let round = 1; round <= 4; round += 1) {
    if (round === 4) random = new Random(seed, 6 + branch);
    for (let count = pick([1, 1, 2]); count > 0; count -= 1) pick(moves)();
    if (seed % 4 === 0 || pick([true, false, false])) run.wait(pick([100_000, 400_000, 900_000]));
    else run.settle();
  }
  return run;
}

function movesOf(run, pick) {
  const head = () => run.world.head;
  const give = (...commands) =>
    run.give(...commands.filter(({ type }) => run.world.setup.algorithm === undefined || isFigure2Command(type)));
  const leader = () => leaderOf(head())?.id ?? 1;
  const others = () => head().nodes.flatMap(({ id }) => (id === leader() ? [] : id));
  const onLink = (settings) => give({ type: 'link', from: leader(), to: pick(others()), both: pick([true, false]), ...settings });
  const write = () => run.write(`${head().number}`);
  const burst = () => Array.from({ length: pick([4, 8]) }, write);
  const repair = () => {
    const away = head().nodes.filter(({ health, paused }) => health !== 'up' || paused);
    give(...away.map(({ id, paused }) => ({ type: paused ? 'resume' : 'restart', node: id })), { type: 'heal-all' });
  };
  const inTurn =
    (...moves) =>
    () =>
      moves.map((move) => move());
  const isolateLeader = () => give({ type: 'partition', groups: [[leader()], others()] });
  const crashOthers = () => give(...others().map((node) => ({ type: 'crash', node })));
  const changeMember = () => {
    const changes = [{ type: pick(['ConfChangeRemoveNode', 'ConfChangeAddLearnerNode', 'ConfChangeAddNode']), nodeId: pick(others()) }];
    give({ type: 'conf-change', node: leader(), changes, transition: 'ConfChangeTransitionAuto', v1: false });
  };
  return [
    write,
    burst,
    repair,
    repair,
    inTurn(() => onLink({ latency: pick([60_000, 120_000, 400_000]) }), burst),
    inTurn(() => onLink({ loss: pick([400, 700]) }), burst),
    inTurn(
      () => give({ type: 'flush-latency', node: pick(others()), micros: pick([20_000, 400_000]) }),
      write,
      () => run.wait(20_000),
      burst,
    ),
    inTurn(() => give({ type: 'filter', from: leader(), to: pick(others()), both: false, drop: ['MsgApp'], hold: [] }), burst),
    inTurn(() => give({ type: pick(['crash', 'pause']), node: pick(others()) }), burst),
    inTurn(isolateLeader, write),
    inTurn(crashOthers, () => run.wait(pick([100_000, 280_000])), repair),
    crashOthers,
    () => give({ type: 'crash', node: leader() }),
    () => give({ type: 'cut', from: leader(), to: pick(others()), both: true }),
    () => give({ type: 'fail-flush', node: pick(others()) }),
    () => give({ type: 'snapshot', node: leader() }),
    changeMember,
  ];
}

const CHANGES = ['without 1', 'without 2', 'voters 5', 'without 3', 'branch', 'branch', 'catchUpEntries 100'];

/** Returns undefined if the run does not accept the change. Without `change`, the seed chooses one. */
export async function comparisonOf(seed, change = CHANGES[seed % CHANGES.length]) {
  const first = changingRun(seed).played();
  const isBranch = change === 'branch';
  const read = isBranch
    ? { ok: true, versus: { type: 'branch', scenario: changingRun(seed, 1).played().scenario } }
    : readVersus(change, first.scenario);
  if (!read.ok) return undefined;
  const played = await playComparison(first, read.versus);
  const comparison = tellBothRuns(played);
  const { remark, contrast } = compareOutcomes(played, played.frames, EN);
  const seen = () => differencesOf(comparison.sides, isBranch, change.startsWith('without'));
  return { ...comparison, name: `seed ${seed} versus ${change}`, remark, sentences: contrast?.sentences.map(({ text }) => text), seen };
}
