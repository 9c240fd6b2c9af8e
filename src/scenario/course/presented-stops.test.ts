import { expect, test } from 'vitest';
import { lessonPlayed } from './played.testkit.ts';
import { answersOf, stopsOf } from './presented-stops.ts';

test('an audience sees each step, then its question, and after the last step the end', () => {
  const { steps } = lessonPlayed('06-partition');
  const asked = steps.filter(({ question }) => question !== undefined).length;
  const stops = stopsOf(steps);
  expect(stops).toHaveLength(steps.length + asked + 1);
  expect(stops.slice(0, 4).map(({ step, hasActed }) => [step, hasActed])).toEqual([
    [0, false],
    [1, false],
    [1, true],
    [2, false],
  ]);
  expect(stops.at(-1)?.step).toBe(steps.length);
});

test('choices are cards; nodes with the same reply are one answer', () => {
  const leaders = lessonPlayed('06-partition').steps[1]?.question;
  expect(leaders && answersOf(leaders).map(({ name, text, isRight }) => [name, text, isRight])).toEqual([
    ['A', 'None', false],
    ['B', 'One', false],
    ['C', 'Two', true],
  ]);
  const first = lessonPlayed('02-election').steps[0]?.question;
  expect(first && answersOf(first).map(({ name, isRight }) => [name, isRight])).toEqual([
    ['1, 2, 4, 5', false],
    ['3', true],
  ]);
});

test('a second question at one step gets no empty slide before it', () => {
  const steps = [{ name: 'One', question: {} }, { name: '', note: 'The answer.' }, { name: '', question: {} }, { name: '' }];
  expect(stopsOf(steps).map(({ step, hasActed }) => `${step}${hasActed ? '?' : ''}`)).toEqual(['0', '0?', '1', '2?', '3', '4']);
});
