import { expect, test } from 'vitest';
import type { Choice, Question } from '#scenario';
import { EN, fetchChinese } from '#view/text';
import { verdictOf } from './verdict.ts';

const ZH = await fetchChinese();

const question = (choices: readonly Choice[]): Question => ({ text: '?', frame: 0, choices });
const TEXTS = question(['One', 'Two'].map((text) => ({ text, node: 0, isRight: text === 'Two', reply: 'Too few.' })));
const nodes = (...right: readonly number[]): Question =>
  question([1, 2, 3, 4].map((node) => ({ text: '', node, isRight: right.includes(node), reply: '' })));

test('the reply stays with the wrong choice, apart from the answer', () => {
  expect(verdictOf(EN, TEXTS, TEXTS.choices[0])).toEqual({
    mistake: { chosen: 'Not quite. You chose “One”.', reply: 'Too few.' },
    answer: 'The answer is “Two”.',
  });
  expect(verdictOf(ZH, TEXTS, TEXTS.choices[0])).toMatchObject({
    mistake: { chosen: '不对。你的选择：“One”。' },
    answer: '正确答案：“Two”。',
  });
});

test('a right choice is confirmed, and without a choice the answer is named', () => {
  expect(verdictOf(EN, TEXTS, TEXTS.choices[1])).toEqual({ answer: 'Correct.' });
  expect(verdictOf(EN, TEXTS, undefined)).toEqual({ answer: 'The answer is “Two”.' });
});

test('a question about a node names every node that is right', () => {
  const [first, second] = nodes(2, 3, 4).choices;
  expect(verdictOf(EN, nodes(3), first)).toMatchObject({
    mistake: { chosen: 'Not quite. You chose node 1.' },
    answer: 'The answer is node 3.',
  });
  expect(verdictOf(EN, nodes(2, 3, 4), first).answer).toBe('The answer is node 2, 3 or 4.');
  expect(verdictOf(EN, nodes(2, 3, 4), second).answer).toBe('Correct.');
  expect(verdictOf(ZH, nodes(2, 4), undefined).answer).toBe('正确答案：节点 2 或 4。');
});
