import { expect, test } from 'vitest';
import { TextSearch } from './text-search.ts';

/** An item is written as `title | sentences`. */
function search(items, query, synonyms = 'crash, kill; 崩溃，杀死') {
  const describe = (item) => ({ title: item.split('|')[0], keywords: [], sentences: item.split('|')[1] ?? '' });
  return new TextSearch(items, describe, synonyms).search(query);
}
const found = (items, query) => search(items, query).map(({ item }) => item);
const complete = (items, query) => search(items, query).flatMap(({ item, isComplete }) => (isComplete ? item : []));

test('a word in the title counts more than a word in the sentences', () => {
  expect(found(['Cluster | Nodes that crash', 'Picture', 'Crash'], 'crash')).toEqual(['Crash', 'Cluster | Nodes that crash']);
});

test('a synonym finds an item, but counts less than the word itself', () => {
  expect(search(['Crash', 'Picture', 'Kill'], 'kill')).toMatchObject([
    { item: 'Kill', isLiteral: true },
    { item: 'Crash', isLiteral: false },
  ]);
});

test('a complete match has every word except the stop words', () => {
  expect(complete(['Node 1: Crash', 'Node 2: Crash', 'Node 2: Pause'], 'how do I kill node 2')).toEqual(['Node 2: Crash']);
});

test('a query of stop words is searched as it is', () => {
  expect(complete(['Why?', 'Why not?'], 'why not')).toEqual(['Why not?']);
});

test('a word is not found in the middle of another', () => {
  expect(found(['Computer', 'Output', 'Put a value'], 'put')).toEqual(['Put a value']);
});

test.each([
  ['persistence', 'Persisted state'],
  ['elction', 'Elections'],
  ['quorom', 'Quorum'],
  ['electi', 'Elections'],
  ['read index', 'ReadIndex'],
  ['readindex', 'ReadIndex'],
  ['怎么移除节点', '移除节点'],
  ['杀死', '崩溃'],
])('“%s” finds “%s”', (query, item) => {
  expect(complete(['Persisted state', 'Elections', 'Quorum', 'ReadIndex', '移除节点', '增加节点', '崩溃'], query)).toEqual([item]);
});

test('a Chinese word of one character is found by its synonym, unless it is part of a longer word', () => {
  const foundBy = (query) => search(['领导者宕机', '领导者', '配色'], query, '领导者，主；宕机，挂；配色，主题').map(({ item }) => item);
  expect([foundBy('主挂了'), foundBy('主题')]).toEqual([['领导者宕机', '领导者'], ['配色']]);
});

test('a written question with exactly the words of the query counts more than longer ones', () => {
  const items = [
    ['Why is the log long?', 'When is the log cut?'],
    ['What is the log for?', 'When is a command executed?'],
  ];
  const [first] = new TextSearch(items, (questions) => ({ title: '', keywords: [], questions, sentences: '' })).search('why a log');
  expect(first.item).toBe(items[1]);
});

test('adjacent words count more than scattered ones', () => {
  expect(found(['Vote after split', 'After split vote'], 'split vote')[0]).toBe('After split vote');
});

test.each(['', '?', '(*['])('%j finds nothing', (query) => {
  expect(found(['Crash'], query)).toEqual([]);
});
