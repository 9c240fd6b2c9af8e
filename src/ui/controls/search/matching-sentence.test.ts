import { expect, test } from 'vitest';
import { matchingSentence } from './matching-sentence.ts';

test('the sentence with the most words of the query is shown, without its markup', () => {
  const text = 'A leader sends heartbeats. A **leader** that [crashes](#rule-x) sends none. Followers wait.';
  expect(matchingSentence(text, 'what if the leader crashed?')).toBe('A leader that crashes sends none.');
});

test('a long sentence is cut around its match', () => {
  expect(matchingSentence(`${'word '.repeat(60)}quorum ${'word '.repeat(60)}`, 'quorum')).toMatch(/^…(word ){1,12}quorum( word){1,30}…$/);
});

test('a text without a word of the query has no such sentence', () => {
  expect(matchingSentence('Followers wait.', 'snapshot')).toBeUndefined();
});
