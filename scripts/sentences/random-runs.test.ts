/** The sentences about seeded random runs with every fault, client retries, compare-and-swap and transfers. */
import { expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { commandScenesOf, outcomeAt, sceneRows, stepAt } from '#view/step';
import { EN } from '#view/text';
import { randomRun } from '../../src/view/summary/random-run.testkit.ts';
import { Evidence } from './evidence.testkit.ts';
import { problemsOfComparison, problemsOfOutcome, problemsOfText } from './verify.testkit.ts';

const seeds = (count) => Array.from({ length: sampleSize(10 * count, count / 2) }, (_, seed) => seed);

const CORE_RULES = ['M01', 'M04', 'M06', 'M07', 'M13'];
const PAPER_RULES = ['vote-for-any-log', 'commit-any-term', 'vote-twice', 'always-truncate', 'check-index-only'];

/** One run in three has a changed rule, and one in five a client that retries. */
function runOf(seed) {
  const isPaper = [1, 4].includes(seed % 7);
  const rule = isPaper ? { change: PAPER_RULES[seed % 5] } : { brokenRules: [CORE_RULES[seed % 5]] };
  return randomRun(seed, { ...(seed % 3 === 0 && rule), ...(seed % 5 === 1 && { clientRetries: 2, callTimeout: 300_000 }) });
}

test('every outcome on the way is true', () => {
  const problems = seeds(210).flatMap((seed) => {
    const settling = runOf(seed);
    const { run, world } = settling;
    const commands = world.frames.filter(({ event }) => event.type === 'command' && !event.by).map(({ number }) => number);
    const last = settling.settle();
    const stated = commands.flatMap((step) => outcomeAt(run, step - 1) ?? []);
    // The panel also sums up a run that has no outcome yet, and a scene makes the range begin later.
    const unsettled = { from: commands[0] ?? 0, to: commands.at(-1) ?? 0, state: undefined };
    return [...stated, unsettled, ...(last ? [last] : [])].flatMap((outcome) =>
      problemsOfOutcome(run, outcome).map((problem) => `seed ${seed}, step ${outcome.to}: ${problem}`),
    );
  });
  expect(problems).toEqual([]);
}, 1_800_000);

test('every scene is true, and is the same whether its run was watched or opened whole', () => {
  let told = 0;
  const problems = seeds(210).flatMap((seed) => {
    const settling = runOf(seed);
    settling.settle();
    const { acts } = settling.played().scenario;
    const end = settling.world.head.number;
    let head = 0;
    const [live, whole] = [() => head, () => end].map((last) => ({
      ...settling.run,
      ownCommands: { after: 0, acts: () => acts, head: last },
    }));
    for (; head < end; head += 1) commandScenesOf(live).after(head);
    const [watched, rows] = [live, whole].map((run) => sceneRows(run, commandScenesOf(run).all(), end, EN));
    expect(watched, `seed ${seed}`).toEqual(rows);
    return rows
      .filter(({ result }) => result)
      .flatMap(({ first, last, step, result: { headline, reason, furtherNews } }) => {
        told += 1;
        if (first === last) expect(stepAt(whole, step).sentences(EN).headline.text, `seed ${seed}`).toBe(headline);
        // Under a violation, the reason consists of the summary's lines, which the test above checks.
        const isSafe = whole.frame(step).violations.length === 0;
        const evidence = new Evidence(whole, isSafe ? first.start - 1 : 0, step);
        Object.assign(evidence, { subjects: evidence.requests, next: whole.frame(Math.min(end, step + 1)) });
        const claims = [headline, isSafe && reason, furtherNews].filter(Boolean).join(' ');
        return problemsOfText(evidence, claims).map((problem) => `seed ${seed}, step ${step}: ${problem}`);
      });
  });
  expect(problems).toEqual([]);
  expect(told).toBeGreaterThan(seeds(210).length);
}, 1_800_000);

test('every comparison is true', async () => {
  const changes = [
    'without 2',
    'clientRetries 3',
    'preVote on',
    'change vote-for-any-log',
    'brokenRules M04',
    'latency 20ms',
    'without 1',
    'voters 4',
  ];
  const problems = [];
  for (const seed of seeds(64)) {
    const change = changes[Math.floor(seed / 2) % changes.length];
    const found = await problemsOfComparison(runOf(seed).played(), change);
    problems.push(...found.map((problem) => `seed ${seed} versus ${change}: ${problem}`));
  }
  expect(problems).toEqual([]);
}, 1_800_000);
