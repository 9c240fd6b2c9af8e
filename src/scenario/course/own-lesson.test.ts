/** A user's lesson is played like a built-in one, and a solution is judged by replaying it. */

import { describe, expect, test } from 'vitest';
import { isLesson } from '../file/lesson-checks.ts';
import { readScenarioFile } from '../file/read.ts';
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import type { Scenario } from '../scenario.ts';
import { fromCompact, toCompact } from '../schema.ts';
import { COURSE } from './library.ts';
import { questionsOf, runLesson } from './own-lesson.ts';
import { lessonPlayed } from './played.testkit.ts';
import { judgeSolution, setupOf } from './solution.ts';
import type { CourseRun } from './taking.ts';

const HEAD = 'scenario: Mine\nseed: 11\nsteps:\n';

function played(source: string): CourseRun {
  const lesson = runLesson(source, undefined, WITH_PROGRAMS);
  return lesson.ok ? lesson.run : expect.unreachable(JSON.stringify([lesson.problems, lesson.trouble]));
}

function correctAnswers(source: string): readonly unknown[] {
  return questionsOf(played(source)).map(({ choices }) => choices.filter(({ isRight }) => isRight).map(({ text, node }) => text || node));
}

function failure(source: string): readonly unknown[] {
  const lesson = runLesson(source);
  const found = lesson.ok ? undefined : (lesson.problems[0] ?? lesson.trouble);
  return [found?.line, found?.code];
}

test.each(COURSE)('the source of $id gives the same lesson as the course', ({ id, text }) => {
  const [own, builtIn] = [played(text), lessonPlayed(id)];
  expect([own.steps, own.start, own.scenario.acts]).toEqual([builtIn.steps, builtIn.start, builtIn.scenario.acts]);
  const read = readScenarioFile(text);
  expect(read.ok && isLesson(read.file)).toBe(true);
  for (const { text: question, choices } of questionsOf(builtIn)) {
    // Built-in lessons keep to shorter texts than the format allows, so that they fit on a phone without scrolling.
    expect(question.length).toBeLessThanOrEqual(100);
    expect(choices.filter(({ text: choice, reply }) => choice.length > 40 || reply.length > 140)).toEqual([]);
  }
});

describe('questions', () => {
  test('need no course keys, and no scene before them', () => {
    const source = `title: Who wins?\nseed: 11\nsteps:\n  ask "Who wins?": nodes[n].role == "leader"\n  when leader: scene "Elected"\n`;
    expect(correctAnswers(source)).toEqual([[3]]);
    expect(played(source).scenario.name).toBe('Who wins?');
  });

  test('may mark their choices, with or without a reply', () => {
    const source = `${HEAD}  ask "Majority of 5?"\n  choice "2" wrong: "Think # again"\n  choice "3" Correct\n  choice "4" wrong: "Most" is not "all"\n  scene "Three"\n`;
    expect(questionsOf(played(source))[0]?.choices.map(({ isRight, reply }) => [isRight, reply])).toEqual([
      [false, 'Think # again'],
      [true, ''],
      [false, '"Most" is not "all"'],
    ]);
  });

  test('between scenes at numbered steps are asked and answered at those steps, in any order', () => {
    const ask = '  ask "Leaders?"\n  choice "None" if leaders == 0\n  choice "One" if leaders == 1\n';
    const source = `${HEAD}  step 70: scene "a"\n${ask}  step 80: scene "b"\n  step 5: scene "c"\n${ask}  step 6: scene "d"\n  step 120: scene "e"\n`;
    expect(correctAnswers(source)).toEqual([['One'], ['None']]);
    const run = played(source);
    expect([questionsOf(run).map(({ frame }) => frame), run.frames.length]).toEqual([[70, 5], 121]);
  });

  test('at numbered steps do not move the commands around them', () => {
    const commands = ['  when leader: wait\n', '  after 20ms: crash leader\n'];
    const question = '  step 90: scene "a"\n  ask "Up?": nodes[n].up\n  step 100: scene "b"\n';
    expect(played(HEAD + commands.join(question)).scenario).toEqual(played(`${HEAD + commands.join('')}  scene "x"`).scenario);
  });
});

test.each([
  ['a goal without a start', `reached: leaders == 2\n${HEAD}  scene "a"`, 1, 'half-challenge'],
  ['a start without a goal', `${HEAD}  start\n  crash 1`, 4, 'half-challenge'],
  ['a question in a challenge', `reached: true\n${HEAD}  start\n  ask "Who?": n == 1\n  scene "a"`, 6, 'not-in-challenge'],
  ['an instruction without a command', `${HEAD}  scene "a"\n  you "Crash it."`, 5, 'no-command'],
  ['the same choice twice', `${HEAD}  ask "?"\n  choice "a" correct\n  choice "a" wrong\n  choice "b" wrong\n  scene "a"`, 6, 'twice'],
  ['two correct choices', `${HEAD}  ask "?"\n  choice "a" correct\n  choice "b" correct\n  step 9: scene "a"`, 4, 'answers'],
  ['a lesson without scenes', `${HEAD}  crash 1`, 1, 'no-scene'],
])('%s is an error', (_what, source, line, code) => {
  expect(failure(source)).toEqual([line, code]);
});

describe('a solution', () => {
  test.each(COURSE.filter(({ kind }) => kind === 'challenges'))('of $id is accepted after a trip through a link', ({ text }) => {
    const run = played(text);
    const sent = fromCompact(JSON.parse(JSON.stringify(toCompact(run.scenario))));
    expect(sent.ok && judgeSolution(run, sent.value, undefined, WITH_PROGRAMS)).toMatchObject({
      type: 'solved',
      commands: run.file.course.best,
    });
  });

  const run = played(
    `reached: leaders == 2\nmay: partition\n${HEAD}  when agreed: put x = 1 at leader\n  start\n  partition leader | rest\n  when leaders == 2: wait`,
  );
  const setup = setupOf(run);
  const start = run.start ?? 0;

  test.each<[string, Scenario, unknown]>([
    ['without commands', setup, { type: 'not-reached' }],
    ['with another seed', { ...run.scenario, seed: 12 }, { type: 'other-setup' }],
    ['with another cluster', { ...run.scenario, cluster: { ...setup.cluster, voters: 3 } }, { type: 'other-setup' }],
    ['without the setup', { ...run.scenario, acts: run.scenario.acts.slice(1) }, { type: 'other-setup' }],
    [
      'with a forbidden command',
      { ...setup, acts: [...setup.acts, { after: start, command: { type: 'crash', node: 1 } }] },
      { type: 'forbidden', command: 'crash 1' },
    ],
  ])('%s is refused', (_what, solution, verdict) => {
    expect(judgeSolution(run, solution, start + 500)).toEqual(verdict);
  });

  test('that claims too early a frame is refused', () => {
    const verdict = judgeSolution(run, run.scenario);
    const frame = verdict.type === 'solved' ? verdict.frame : expect.unreachable();
    expect([frame - 1, frame].map((last) => judgeSolution(run, run.scenario, last).type)).toEqual(['not-reached', 'solved']);
  });
});
