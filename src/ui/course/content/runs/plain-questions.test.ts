import { expect, test } from 'vitest';
import { questionsOf, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { builtInSource } from '../../lesson/course-content.ts';
import { ALL_CHAPTERS } from '../chapters/chapters.ts';
import { PLAIN_QUESTIONS, plainQuestion, withPlainQuestions } from './plain-questions.ts';

test('every decision in a watched run has a plain question about what the node really does', () => {
  const runs = ALL_CHAPTERS.flatMap(({ parts }) => parts).filter(({ kind, isExercise }) => kind === 'lessons' && !isExercise);
  const decisions = runs.flatMap(({ id }) => {
    const { run } = runLesson(builtInSource(id), 'en', WITH_PROGRAMS);
    return questionsOf(run).flatMap(({ decision }) => (decision ? [[id, decision.kind]] : []));
  });
  expect(Object.entries(PLAIN_QUESTIONS).map(([id, { kind }]) => [id, kind])).toEqual(decisions);
});

test.each(Object.keys(PLAIN_QUESTIONS))('%s has one right choice, the same in both languages', (id) => {
  const [english, chinese] = ['en', 'zh'].map((language) => plainQuestion(id, language).choices.map(({ isRight }) => isRight));
  expect(english.filter(Boolean)).toHaveLength(1);
  expect(chinese).toEqual(english);
});

test('a lecture asks the plain question of a built-in run, but an edited copy keeps its decision', () => {
  const source = builtInSource('unit-election');
  const questionIn = (text) => questionsOf(withPlainQuestions(runLesson(text, 'en', WITH_PROGRAMS).run, 'en'))[0];
  expect(questionIn(source)).toMatchObject(plainQuestion('unit-election', 'en'));
  expect(questionIn(source).decision).toBeUndefined();
  expect(questionIn(source.replace('seed: 1', 'seed: 2')).decision.kind).toBe('grant');
});
