/**
 * Every claim of the liveness model must come true. The claims are taken at every step after the last fault.
 * For a longer search: `LIVENESS_SEEDS=1000 LIVENESS_FIRST=1001 npx vitest run --project=node --testTimeout=0 tests/predictions/liveness.test.ts`.
 */
import { expect, test } from 'vitest';
import { churnOf, impasseOf, lastIndexOf, termAt, threatsOf } from '#sim';
import { faultyNetwork, leadersIn, watch } from './partial-networks.testkit.ts';

const SEEDS = Number(process.env.LIVENESS_SEEDS ?? 80);
const FIRST = Number(process.env.LIVENESS_FIRST ?? 1);
const CLAIMED = 1_200_000;
const WATCHED = 2_000_000;
/** A node that cannot hear the leader may first have to catch up with its term. */
const PATIENCE = 30_000_000;

function falls({ world }, { id, term }) {
  const end = world.head.time + PATIENCE;
  const leads = () => leadersIn(world.head).some((node) => node.id === id && node.term === term);
  while (leads() && world.head.time < end && world.step() !== undefined);
  return !leads();
}

/** Returns the kinds of claim in a run, and those that were false. */
function claimsOf(seed) {
  const run = faultyNetwork(seed);
  const { frames, setup } = run.world;
  const start = run.world.head.number;
  run.wait(CLAIMED);
  const claimed = frames.slice(start);
  const { lastWin, lastCommitted } = watch(run, WATCHED);
  const [kinds, problems] = [new Set(), []];
  const threatened = new Map();
  for (const frame of claimed) {
    const impasse = impasseOf(frame, setup);
    if (impasse?.hubs.length === 0) kinds.add('no majority');
    for (const { obstacle } of impasse?.hubs ?? []) kinds.add(obstacle);
    if (impasse && (lastWin > frame.number || lastCommitted >= frame.number)) problems.push(`an impasse at step ${frame.number}`);
    const threats = threatsOf(frame, setup);
    for (const leader of leadersIn(frame).filter(({ id }) => threats.get(id)?.length > 0)) threatened.set(leader.term, leader);
  }
  if (threatened.size > 0) kinds.add('a leader falls');
  if (claimed.some((frame) => churnOf(frame, setup))) {
    kinds.add('churn');
    // A leader that has committed by now must be deposed too.
    for (const leader of leadersIn(run.world.head)) if (isCommitting(leader)) threatened.set(leader.term, leader);
  }
  for (const leader of threatened.values()) if (!falls(run, leader)) problems.push(`node ${leader.id} lasts in term ${leader.term}`);
  return { kinds, problems: problems.slice(0, 1).map((problem) => `seed ${seed}: ${problem}`) };
}

const isCommitting = (leader) => leader.commit >= lastIndexOf(leader.log) - 1 && termAt(leader.log, leader.commit) === leader.term;

test('no claim about a partial network is false', () => {
  const runs = Array.from({ length: SEEDS }, (_, at) => claimsOf(FIRST + at));
  expect(runs.flatMap(({ problems }) => problems)).toEqual([]);
  const counts = Object.entries(
    Object.groupBy(
      runs.flatMap(({ kinds }) => [...kinds]),
      (kind) => kind,
    ),
  ).map(([kind, { length }]) => [kind, length]);
  if (process.env.LIVENESS_SEEDS) console.log(Object.fromEntries(counts));
  expect(counts.map(([kind]) => kind).sort()).toEqual(['a leader falls', 'churn', 'follows', 'ignored', 'leads', 'log', 'no majority']);
});
