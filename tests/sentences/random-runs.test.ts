/** The sentences about seeded random runs with every fault, client retries, compare-and-swap and transfers. */
import { expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { outcomeAt } from '#view/narrator/range';
import { runOf } from './random-runs.testkit.ts';
import { problemsOfComparison, problemsOfOutcome } from './verify.testkit.ts';

const seeds = (count) => Array.from({ length: sampleSize(10 * count, count / 2) }, (_, seed) => seed);

test('every outcome on the way is true', () => {
  // In the last run, a slow disk makes a transfer's election end after the leader has given the transfer up.
  const problems = [...seeds(210), 1_279].flatMap((seed) => {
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
