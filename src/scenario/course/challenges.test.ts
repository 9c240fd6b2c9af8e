/** What a challenge reports about an attempt: which parts of its goal are met, and which commands it allows. */

import { describe, expect, test } from 'vitest';
import { GoalWatch } from '../file/lesson.ts';
import { readScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { allowsCommand } from './challenge-rules.ts';
import { COURSE } from './library.ts';
import { lessonPlayed } from './played.testkit.ts';

interface Outcome {
  readonly isSolved: boolean;
  readonly unmet: readonly string[];
  readonly heldMicros: number;
}

/** Plays a challenge with `steps` in place of its own solution. */
function attempt(id: string, steps: readonly string[]): Outcome {
  const text = COURSE.find((each) => each.id === id)?.text ?? '';
  const read = readScenarioFile(text.replace(/^ {2}start\n[\s\S]*/m, ['start', ...steps].map((step) => `  ${step}\n`).join('')));
  const file = read.ok ? read.file : expect.unreachable(JSON.stringify(read.problems));
  const goal = file.course.reached ?? expect.unreachable();
  const { frames, start = 0, trouble } = runScenarioFile({ ...file, course: {} }, WITH_PROGRAMS);
  expect(trouble).toBeUndefined();
  const watch = new GoalWatch(goal, start);
  const isSolved = watch.look((number) => frames[number] ?? expect.unreachable(), frames.length - 1) !== undefined;
  const { met, heldMicros } = watch.progress;
  return { isSolved, unmet: goal.parts.filter((_part, i) => !met[i]).map(({ name }) => name), heldMicros };
}

describe.each(COURSE.filter(({ kind }) => kind === 'challenges'))('$id', ({ id }) => {
  test('has named parts with explanations, and is not solved by waiting', () => {
    const parts = lessonPlayed(id).file.course.reached?.parts ?? expect.unreachable();
    expect(parts.filter(({ name, explanation }) => name === '' || explanation === '')).toEqual([]);
    const { isSolved, unmet } = attempt(id, ['past 1s: expect safe']);
    expect([isSolved, unmet.length > 0]).toEqual([false, true]);
  });

  test('allows every command of its own solution', () => {
    const { file, scenario, start = 0 } = lessonPlayed(id);
    expect(scenario.acts.filter(({ after, command }) => after >= start && !allowsCommand(file.course, command))).toEqual([]);
  });
});

describe('two seconds without a leader', () => {
  test('crashing three followers leaves the leader in place', () => {
    expect(attempt('06-standstill', ['crash 1', 'crash 2', 'crash 4', 'past 3s: expect safe'])).toEqual({
      isSolved: false,
      unmet: ['No node is the leader'],
      heldMicros: 0,
    });
  });

  test('the time counts from the crash of the leader, and is reset by a new leader', () => {
    const waiting = attempt('06-standstill', ['crash old', 'crash 1', 'crash 2', 'past 1s: expect safe']);
    expect([waiting.isSolved, waiting.unmet, Math.floor(waiting.heldMicros / 500_000)]).toEqual([false, [], 2]);
    expect(attempt('06-standstill', ['crash old', 'when leader: expect safe']).heldMicros).toBe(0);
  });

  test('crashing every node solves it, although no more simulated time passes', () => {
    const crashes = [1, 2, 3, 4, 5].map((node) => `crash ${node}`);
    expect(attempt('06-standstill', crashes)).toEqual({ isSolved: true, unmet: [], heldMicros: 2_000_000 });
  });
});

test('a part written with "if" can become unmet again; one written with "once" stays met', () => {
  const steps = ['partition old | rest', 'when leader not old: crash leader', 'crash old'];
  expect(attempt('14-one-yes-is-enough', steps).unmet).toEqual(['A client reads a stale value']);
  expect(attempt('01-two-leaders', ['crash old', 'when leader: expect safe']).unmet).toEqual(['Two nodes act as the leader']);
  expect(attempt('01-two-leaders', ['crash old', 'when leader: crash leader']).unmet).toHaveLength(2);
});

test('adding a learner does not replace a member', () => {
  const { unmet } = attempt('11-replace-a-member', ['add-machine', 'conf-change at old learner 4', 'past 1s: expect safe']);
  expect(unmet).toEqual(['Node 4 is one of three voters']);
});

test('a command is forbidden by its verb or by its node', () => {
  const { course } = lessonPlayed('02-node-1-leads').file;
  expect(allowsCommand(course, { type: 'crash', node: 3 })).toBe(true);
  expect(allowsCommand(course, { type: 'crash', node: 1 })).toBe(false);
  expect(allowsCommand(course, { type: 'heal-all' })).toBe(false);
  expect(allowsCommand({}, { type: 'heal-all' })).toBe(true);
});

test('a snapshot sent to a crashed follower does not count', () => {
  const steps = ['crash 3', 'put x = 5 at 1', 'put x = 7 at 1', 'past 1s: expect safe'];
  expect(attempt('26-catch-up-by-snapshot', steps).isSolved).toBe(false);
});

test.each([
  ['partition 1 | rest', false],
  ['when nodes[3].last == 2: partition 1 | rest', true],
  ['when answered: crash 1', false],
])('a write is committed twice only if it is copied but not answered: %s', (step, isSolved) => {
  expect(attempt('27-commit-a-write-twice', [step, 'past 2s: expect safe']).isSolved).toBe(isSolved);
});
