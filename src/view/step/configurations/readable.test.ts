/** Tests what the picture says about configurations, sessions and leases. */
import { expect, test } from 'vitest';
import { entryAt } from '#sim';
import { runSteps } from '#testkit/scenario/file/steps';
import { entryLabel } from '../../log/contents.ts';
import { largeTallyLines } from '../../stage/large-tally.ts';
import { EN } from '../../text/en.ts';
import { linesOf, marksOf, stepAt } from '../index.ts';
import { presetRun } from '../presets.testkit.ts';
import { narratedRun } from '../stories.testkit.ts';

/** Node 1 leads. Returns every step of the run. */
function stepsOf(steps, voters, ...options) {
  const { scenario, frames, trouble } = runSteps(steps, voters, ['firstTimeouts: 155 295 295', ...options]);
  expect(trouble).toBeUndefined();
  const run = narratedRun(scenario.cluster, frames);
  return frames.map(({ number }) => stepAt(run, number));
}

const notesOf = ({ marks }) => marksOf(marks, 'note').map((mark) => mark.describe(EN));
const tagsOf = ({ marks }, column) => marksOf(marks, 'tag').flatMap((mark) => (mark.column === column ? mark.lines(EN).join() : []));
const isUnaware = (step) => notesOf(step).some((note) => note.includes('removed, unaware'));

test('a configuration entry says what it changes, and is never bare digits', () => {
  const changes = ['learner 4', 'add 4', 'learner 2', 'remove 2'].map((change) => `conf-change at 1 ${change}; wait 200ms`);
  const { frame, history } = stepsOf(['add-machine', ...changes].join('; '), 3).at(-1);
  const labels = (room) => [2, 3, 4, 5].map((index) => entryLabel(EN, entryAt(frame.nodes[0].log, index), history, room));
  expect(labels(9)).toEqual(['learner 4', 'promote 4', 'demote 2', 'remove 2']);
  expect(labels(4).filter((label) => /^[\d ]+$/.test(label))).toEqual([]);
});

test('a node is unaware of its removal only once that is committed, and no longer when it is added again', () => {
  const steps = stepsOf('isolate 4; conf-change at 1 remove 4; wait 100ms; conf-change at 1 add 4; wait 100ms', 4);
  const commits = steps.filter(isUnaware).map(({ frame }) => frame.nodes[0].commit);
  expect(new Set(commits)).toEqual(new Set([2]));
  expect(tagsOf(steps.findLast(isUnaware), 'members').at(-1)).toBe('1 2 3 4');
});

test('neither an uncommitted removal nor a joining node is marked', () => {
  expect(stepsOf('isolate 1; conf-change at 1 remove 3; wait 100ms', 3).some(isUnaware)).toBe(false);
  expect(stepsOf('add-machine; conf-change at 1 add 4; wait 300ms', 3).some(isUnaware)).toBe(false);
});

test('two leaders with different voters each have a tally that names them, and the caption names the property once', () => {
  const steps = 'add-machine; add-machine; partition 2 3 | 1 4 5; conf-change at 1 add 4 add 5; when violation: wait';
  const step = stepsOf(steps, 3, 'brokenRules: M57', 'membership: paper').find(({ frame }) => frame.violations.length > 0);
  const worded = marksOf(step.marks, 'tally').map(
    (mark) =>
      JSON.stringify(largeTallyLines({ ...mark, entry: 'entry 2', hasRival: true, namesVoters: true }, 900, 1, EN)).match(/of \{.*?\}/)[0],
  );
  expect(worded.toSorted()).toEqual(['of {1, 2, 3}', 'of {1–5}']);
  expect(entryLabel(EN, entryAt(step.frame.nodes[0].log, 2), step.history, 9)).toBe('add 4, 5');
  expect(
    linesOf(step.sentences(EN))
      .join(' ')
      .match(/Leader completeness/gi),
  ).toHaveLength(1);
});

test('the sessions appear with the retry, and a restarted node has none until it has applied the request', () => {
  const { run, scenes, last } = presetRun('retried-append');
  const sessionsAt = (number) => tagsOf(stepAt(run, number), 'sessions');
  const restart = Array.from({ length: last }, (_, number) => run.frame(number)).find(({ event }) => event.command?.type === 'restart');
  expect(sessionsAt(scenes[2].frame)).toEqual([]);
  expect(sessionsAt(restart.number)).toEqual(['–', 'client 1: #1', 'client 1: #1']);
  expect(sessionsAt(last)).toEqual(Array(3).fill('client 1: #1'));
});

test('a leader with a lease always shows its next check, or that there is none', () => {
  const lastStep = (...options) => stepsOf('wait 200ms', 3, 'leaseReads: on', ...options).at(-1);
  expect(marksOf(lastStep('checkQuorum: on').marks, 'countdown')[0].describe(EN)).toMatch(/lease check in \d+ ms/);
  expect(notesOf(lastStep('brokenRules: M23')).join()).toContain('lease never checked');
});

test('a stale local read is marked, and no sentence says that it was confirmed', () => {
  const { run, scenes } = presetRun('local-read');
  const step = stepAt({ ...run, scenes: [] }, scenes[2].frame);
  expect(marksOf(step.marks, 'request').map(({ state }) => state)).toEqual(['stale']);
  expect(linesOf(step.sentences(EN)).join(' ')).toMatch(/^(?!.*confirm).*stale/);
});
