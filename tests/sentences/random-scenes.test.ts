/** The scenes of seeded random runs and of the recorded demonstrations. */
import { expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { lettersOf } from '#view/drawing';
import { sceneRows } from '#view/narrator';
import { commandScenesOf } from '#view/narrator/range';
import { stepAt } from '#view/step';
import { EN } from '#view/text';
import { SCENE_POLICY } from '../../src/view/narrator/choose/policies.ts';
import { DEMONSTRATIONS, withScenes } from '../../src/view/narrator/tests/demonstrations.testkit.ts';
import { improvisedRun, runOf } from './random-runs.testkit.ts';
import { replicationRun } from './replication-runs.testkit.ts';
import { sceneOutcomes } from './scenes.testkit.ts';
import { secondHalfRun } from './second-half-runs.testkit.ts';
import { subtleRun } from './subtle-runs.testkit.ts';
import { problemsOfOutcome } from './verify.testkit.ts';

const FIRST_SEED = Number(process.env.FLOTILLA_FIRST_SEED ?? 0);
const seeds = (count) => Array.from({ length: sampleSize(10 * count, count / 2) }, (_, offset) => FIRST_SEED + offset);

const rowsOf = (run, end) => sceneRows(run, commandScenesOf(run).all(), end, EN);

function flawsOfRow(run, { first, last, step, result: { headline, reason = '' } }) {
  // Under a violation, the reason consists of the summary's lines.
  const isTooLong = run.frame(step).violations.length === 0 && lettersOf(reason) > SCENE_POLICY.room.letters;
  return [
    isTooLong && `Too long: ${reason}`,
    /(?:is|are) committed, and .* (?:is|are) committed/.test(headline) && `Repeats its verb: ${headline}`,
    first === last && stepAt(run, step).sentences(EN).headline.text !== headline && `The step does not say: ${headline}`,
  ].filter(Boolean);
}

/** A row of several scenes has an outcome of its own. */
function problemsOfScenes(run, rows) {
  const outcomes = sceneOutcomes(run);
  const merged = rows
    .filter(({ first, last }) => first !== last)
    .map(({ first, last }) => ({ ...outcomes[last.position], from: first.start - 1 }));
  return [
    ...[...outcomes, ...merged].flatMap((outcome) => problemsOfOutcome(run, outcome).map((problem) => `step ${outcome.to}: ${problem}`)),
    ...rows.flatMap((row) => flawsOfRow(run, row).map((flaw) => `step ${row.step}: ${flaw}`)),
  ];
}

test.each([286, 2_054])('in run %i, a leader whose majority is in a later term is not called healthy', (seed) => {
  const settling = runOf(seed);
  settling.settle();
  const run = withScenes(settling);
  const outcomes = sceneOutcomes(run);
  expect(outcomes.map(({ state }) => state?.type)).toContain('leader-alone');
  expect(outcomes.flatMap((outcome) => problemsOfOutcome(run, outcome))).toEqual([]);
});

test.each([
  ['with every fault', runOf, 210],
  ['that are improvised', improvisedRun, 96],
  ['with faults of links and disks', subtleRun, 88],
  ['with stalled followers and repaired logs', replicationRun, 64],
  ['with members, clients, snapshots and disks', secondHalfRun, 98],
])(
  'in runs %s, every scene is true, and is the same whether its run was watched or opened whole',
  (_, makeRun, count) => {
    let told = 0;
    const problems = seeds(count).flatMap((seed) => {
      const settling = makeRun(seed);
      settling.settle();
      const whole = withScenes(settling);
      const end = whole.ownCommands.head();
      let head = 0;
      const live = { ...whole, ownCommands: { ...whole.ownCommands, head: () => head } };
      for (; head < end; head += 1) commandScenesOf(live).after(head);
      const rows = rowsOf(whole, end);
      expect(rowsOf(live, end), `seed ${seed}`).toEqual(rows);
      const withResults = rows.filter(({ result }) => result);
      told += withResults.length;
      return problemsOfScenes(whole, withResults).map((problem) => `seed ${seed}, ${problem}`);
    });
    expect(problems).toEqual([]);
    expect(told).toBeGreaterThan(seeds(count).length);
  },
  1_800_000,
);

test.each(Object.keys(DEMONSTRATIONS))('every scene of %s is true', (name) => {
  const run = DEMONSTRATIONS[name]();
  expect(problemsOfScenes(run, rowsOf(run, run.ownCommands.head()))).toEqual([]);
});
