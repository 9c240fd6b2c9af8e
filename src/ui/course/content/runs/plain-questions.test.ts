import { expect, test } from 'vitest';
import { questionsOf, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { builtInSource } from '../../lesson/course-content.ts';
import { ALL_CHAPTERS } from '../chapters/chapters.ts';
import { PLAIN_QUESTIONS, plainQuestion, plainTextFor, withPlainQuestions } from './plain-questions.ts';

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

const questionsIn = (source, language = 'en') =>
  questionsOf(withPlainQuestions(runLesson(source, language, WITH_PROGRAMS).run, language, '1.7'));

test.each(Object.keys(PLAIN_QUESTIONS))('a lecture asks the plain question of %s in both languages', (id) => {
  for (const language of ['en', 'zh']) {
    expect(questionsIn(builtInSource(id), language)).toContainEqual({ ...plainQuestion(id, language), frame: PLAIN_QUESTIONS[id].frame });
  }
});

test.each([
  ['a scene is renamed', '"A candidate"', '"The first timeout"', undefined],
  ['the run changes after the decision', 'after 30ms: wait', 'after 90ms: wait', undefined],
  ['the run changes before the decision', 'firstTimeouts: 155', 'firstTimeouts: 160', 'grant'],
  ['the question is reworded', 'and with which term?', 'and why?', 'grant'],
])('a copy in which %s', (_edit, before, after, decision) => {
  const source = builtInSource('unit-election');
  expect(source).toContain(before);
  expect(questionsIn(source.replaceAll(before, after))[0].decision?.kind).toBe(decision);
});

test('the editor learns which question each edition asks instead', () => {
  const written = 'The network heals. Node 2 has x = 7, and gets x = 9. What does it do?';
  expect(plainTextFor(written, 'en', '1.7')).toMatch(/^When the network heals/);
  expect(plainTextFor(written, 'en', '1.6')).toMatch(/^Once the network heals/);
  expect(plainTextFor(written, 'en', '1.0')).toBeUndefined();
  expect(plainTextFor('Who leads?', 'en', '1.7')).toBeUndefined();
});
