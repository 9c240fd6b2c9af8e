/** A violation's sentence is true at its own step, and in an outcome long after it. */
import { expect, test } from 'vitest';
import { completed, replayInSteps } from '#scenario';
import { LocalRun } from '#sim';
import { EN } from '#view/text';
import { chaosRun } from '../../src/proof/chaos.ts';
import { PINNED } from '../../src/proof/pinned.testkit.ts';
import { eventSentences } from '../../src/view/step/step-text.ts';
import { narratedRun } from '../../src/view/step/stories.testkit.ts';
import { Evidence } from './evidence.testkit.ts';
import { problemsOfOutcome } from './verify.testkit.ts';
import { hasCheck, isHeadlineTrue } from './violation-events.testkit.ts';

/** Plays the rule's pinned run up to its violation. It then repairs the cluster and plays on, so that the violation's state has passed. */
function violateAndRecover(rule) {
  const { seed, strategy } = PINNED[rule];
  const { scenario, failure } = chaosRun(seed, { strategy, brokenRules: [rule], liveness: false });
  const step = failure.violation.frame;
  const world = new LocalRun(scenario.cluster, seed);
  completed(replayInSteps(world, scenario, step));
  world.act({ type: 'heal-all' });
  for (const { id: node } of world.head.nodes) {
    world.act({ type: 'crash', node });
    world.act({ type: 'restart', node });
  }
  world.runTo(step + 200);
  return { run: narratedRun(world.setup, world.frames), step, last: world.head.number };
}

test.each(Object.keys(PINNED))('the violation of %s is told truly at its step and after every node has restarted', (rule) => {
  const { run, step, last } = violateAndRecover(rule);
  const { headline } = eventSentences(run.frame(step), run.frame(step - 1), EN);
  expect(isHeadlineTrue(new Evidence(run, 0, step), headline), headline).toBe(true);
  expect(problemsOfOutcome(run, { from: 0, to: last, state: undefined })).toEqual([]);
});

test('the sentence of every property is the past event that its check expects', () => {
  const sentences = Object.values(EN.harm.ofProperty).map((words) => words(1, 2, 3));
  expect(sentences.filter((sentence) => !hasCheck(sentence))).toEqual([]);
});

test('a sentence fails if the frames contradict it, although the violation is recorded', () => {
  const { run, last } = violateAndRecover('M06');
  const [{ nodes, term }] = run.frame(last).violations;
  const claim = `Node ${nodes[0]} voted twice in term ${term + 1}`;
  expect([hasCheck(claim), isHeadlineTrue(new Evidence(run, 0, last), claim)]).toEqual([true, false]);
});
