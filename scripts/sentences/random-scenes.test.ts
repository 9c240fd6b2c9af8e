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
import { keyEventSentences, stepClauses } from '../../src/view/step/step-text.ts';
import { failedSinceLeader } from './cause-checks.testkit.ts';
import { Evidence } from './evidence.testkit.ts';
import { improvisedRun, runOf } from './random-runs.testkit.ts';
import { replicationRun } from './replication-runs.testkit.ts';
import { subtleRun } from './subtle-runs.testkit.ts';
import { problemsOfText } from './verify.testkit.ts';

const seeds = (count) => Array.from({ length: sampleSize(10 * count, count / 2) }, (_, seed) => seed);

const rowsOf = (run, end) => sceneRows(run, commandScenesOf(run).all(), end, EN);

/** A scene without other news may quote a paused step, whose sentences sentences-against-frames.test.ts checks, or the rule at work. */
function isSaidByStep(run, { from, to, leadersInRange }, sentence) {
  if (leadersInRange.length > 1) return false;
  const isRule = EN.story.rule.consistency.includes(sentence);
  return Array.from({ length: to - from }, (_, offset) => from + 1 + offset).some((step) => {
    const { facts } = run.frame(step);
    if (isRule) return facts.some(({ type }) => type === 'AppendRejected' || type === 'ConflictFound');
    const snapshots = facts.flatMap(({ type, snapshot }) => (type === 'SnapshotTaken' ? snapshot.index : []));
    const words = [
      ...Object.values(stepClauses(run, step, EN)),
      keyEventSentences(run, step, EN).headline,
      ...snapshots.map((index) => EN.events.snapshotTaken(run.frame(step).event.node, index)),
    ];
    return words.some((each) => typeof each === 'string' && each.includes(`${sentence}.`));
  });
}

function problemsOfRow(run, { first, last, step, result: { headline, reason, furtherNews } }) {
  // Under a violation, the reason consists of the summary's lines, which random-runs.test.ts checks.
  const isSafe = run.frame(step).violations.length === 0;
  const text = [headline, isSafe && reason, furtherNews].filter(Boolean).join(' ');
  const evidence = new Evidence(run, isSafe ? first.start - 1 : 0, step);
  Object.assign(evidence, { text, subjects: evidence.requests, next: run.frame(Math.min(run.ownCommands.head(), step + 1)) });
  const problems = problemsOfText(evidence, text).filter((problem) => !isSaidByStep(run, evidence, problem.replace(/^[^:]*: /, '')));
  if (isSafe && (lettersOf(reason ?? '') > SCENE_POLICY.room.letters || reason?.split('. ').length > 2))
    problems.push(`Too long: ${reason}`);
  if (/(?:is|are) committed, and .* (?:is|are) committed/.test(headline)) problems.push(`Repeats its verb: ${headline}`);
  const failures = isSafe && /^No leader after (\d+)/.exec(headline)?.[1];
  if (failures && +failures !== failedSinceLeader(evidence).length) problems.push(`Miscounts: ${headline}`);
  if (first === last && stepAt(run, step).sentences(EN).headline.text !== headline) problems.push(`The step does not say: ${headline}`);
  return problems.map((problem) => `step ${step}: ${problem}`);
}

test.each([
  ['with every fault', runOf, 210],
  ['that are improvised', improvisedRun, 96],
  ['with faults of links and disks', subtleRun, 88],
  ['with stalled followers and repaired logs', replicationRun, 64],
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
      return withResults.flatMap((row) => problemsOfRow(whole, row)).map((problem) => `seed ${seed}, ${problem}`);
    });
    expect(problems).toEqual([]);
    expect(told).toBeGreaterThan(seeds(count).length);
  },
  1_800_000,
);

test.each(Object.keys(DEMONSTRATIONS))('every scene of %s is true', (name) => {
  const run = DEMONSTRATIONS[name]();
  expect(rowsOf(run, run.ownCommands.head()).flatMap((row) => problemsOfRow(run, row))).toEqual([]);
});
