/** Sentences that are easily reworded into a falsehood, each beside the facts of a step at which that would show. */
import { expect, test } from 'vitest';
import { entryAt } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { playedPreset } from '#testkit/scenario/played-preset';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import { harmSentence, mainViolation, propertyLabel } from './harm.ts';
import { linesOf, marksOf, stepAt } from './index.ts';
import { presetRun } from './presets.testkit.ts';
import { narratedRun } from './stories.testkit.ts';

const textAt = (run, step) => linesOf(stepAt(run, step).sentences(EN)).join(' ');

test('the tally of an older entry speaks of the leader, because the entry may be committed', () => {
  const { scenario } = playedPreset('paper-figure-9');
  const run = narratedRun(scenario.cluster, playedOnce(scenario, 60).frames);
  const tally = marksOf(stepAt(run, 43).marks, 'tally').find(({ majority }) => majority.olderTerm);
  expect(run.frame(43).nodes.some(({ applied }) => applied >= tally.majority.index)).toBe(true);
  expect(tally.describe(EN)).toMatch(/but this leader counts copies only for term \d$/);
  expect(tally.describe(ZH)).not.toContain('提交');
});

test('a commit without a majority does not deny that a majority had the entry earlier', () => {
  const { run } = presetRun('old-append');
  const violation = run.frame(38).violations.find(({ property }) => property === 'durable-quorum');
  const { nodes } = run.frame(32);
  expect(2 * nodes.filter(({ log }) => entryAt(log, violation.index)).length).toBeGreaterThan(nodes.length);
  expect(harmSentence(EN, violation, run.frame(38))).toMatch(/while no majority had it on disk/);
});

test('a commit index that only one heartbeat carries is not called the leader’s', () => {
  const { run } = presetRun('learner');
  const { flights, nodes, event } = run.frame(105);
  const { message } = flights.find(({ sentIn, message }) => sentIn === 105 && message.commit === 4);
  expect(nodes[event.node - 1].commit).toBe(5);
  expect(textAt(run, 105)).toContain(`The heartbeat to node ${message.to} also carries commit index 4.`);
});

test('truncating the unstable entries keeps those before the index', () => {
  expect(EN.facts.UnstableTruncated({ index: 7 })).toBe('It kept the unstable entries before entry 7, and replaced the rest.');
});

test('a violation of liveness is named as one', () => {
  const { run, last } = presetRun('deaf-leader');
  const [{ frame }] = run.frame(last).violations;
  expect(textAt(run, frame)).toMatch(/liveness/i);
  expect(textAt(run, frame)).not.toMatch(/safety/i);
  expect([propertyLabel(EN, 'quorum-heard'), propertyLabel(EN, 'one-vote')]).toEqual([
    'Leader keeps a quorum (liveness)',
    'One vote per term',
  ]);
});

test('a violation of safety matters more than an earlier one of liveness', () => {
  expect(mainViolation([{ property: 'quorum-heard' }, { property: 'one-vote' }]).property).toBe('one-vote');
});
