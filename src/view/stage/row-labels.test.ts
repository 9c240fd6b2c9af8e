import { expect, test } from 'vitest';
import { rowWords } from './row-labels.ts';

test.each([
  [50, { title: 'leader', fact: 'stale', term: 'term 1' }],
  [34, { title: 't1 leader', fact: 'stale', term: undefined }],
  [24, { title: undefined, fact: 't1 stale', term: undefined }],
])('the words of a stale leader in a row of %i pixels', (height, words) => {
  const layout = { rows: { head: 120, wordsStart: 140, wordsEnd: 208, height } };
  expect(rowWords(layout, { title: 'leader', facts: ['stale'], isNews: true }, ['term 1', 't1'])).toMatchObject(words);
});

test.each([
  [68, { title: 'pre-vote', fact: 'stuck' }],
  [100, { title: 'pre-candidate', fact: 'cannot commit' }],
])('a column of %i pixels has the longest wordings that fit whole', (width, words) => {
  const layout = { rows: { head: 120, wordsStart: 140, wordsEnd: 140 + width, height: 50 } };
  const shorter = new Map([
    ['pre-candidate', 'pre-vote'],
    ['cannot commit', 'stuck'],
  ]);
  expect(rowWords(layout, { title: 'pre-candidate', facts: ['cannot commit'], isNews: true, shorter }, undefined)).toMatchObject(words);
});
