import { expect, test } from 'vitest';
import { validPart } from './card-problems.ts';

const card = (note, text, ...choices) => ({
  name: '',
  note,
  question: { text, choices: choices.map((each) => ({ text: each, rule: 'wrong', reply: '' })) },
});

test('an invalid field does not keep the other fields from being saved', () => {
  const saved = card('old', 'Who?', 'a', 'b');
  expect(validPart(card('new', 'Why?', '', 'c'), saved)).toEqual(card('new', 'Why?', 'a', 'c'));
  expect(validPart(card('new', ' ', 'c', 'c'), saved)).toEqual(card('new', 'Who?', 'a', 'b'));
  expect(validPart({ name: '', note: 'new' }, { name: 'One', note: '' })).toEqual({ name: 'One', note: 'new' });
});
