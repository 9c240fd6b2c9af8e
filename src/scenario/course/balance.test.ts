import { expect, test } from 'vitest';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { COURSE } from './library.ts';
import { questionsOf, runLesson } from './own-lesson.ts';

test('always choosing the same place scores within two answers of guessing', () => {
  const questions = COURSE.filter(({ kind }) => kind === 'lessons')
    .flatMap(({ text }) => questionsOf(runLesson(text, 'en', WITH_PROGRAMS).run))
    .filter(({ choices }) => choices[0].node === 0);
  for (const place of [0, 1, 2]) {
    const asked = questions.filter(({ choices }) => place < choices.length);
    const byGuessing = asked.reduce((sum, { choices }) => sum + 1 / choices.length, 0);
    expect(asked.filter(({ choices }) => choices[place].isRight).length - byGuessing, `place ${place}`).toBeLessThanOrEqual(2);
  }
});
