import { readdirSync } from 'node:fs';
import MiniSearch from 'minisearch';
import { expect, test } from 'vitest';
import { SEARCH_WORDS } from '#view/text';
import { readPage } from './markdown.ts';
import { searchSections } from './search-files.ts';
import { createSearch } from './search-index.js';

const pages = readdirSync('docs').flatMap((name) => (name.endsWith('.md') ? readPage(`docs/${name}`) : []));
const search = createSearch(MiniSearch, searchSections(pages));

test.each([
  ['split brain', /split brain/],
  ['packet loss', /packet loss/i],
  ['how do I share a link', /Share (gives|copies)/],
  ['crashing nodes', /crash/],
  ['dark theme', /dark theme/],
  ['kubernetes', /kubectl/],
  ['NOSPACE', /quota/],
  ['force new clustr', /force-new-cluster/],
  ['gradebook xylophone', /gradebook/],
  ['how do I', /See why something has not happened/],
  ['选举', /选举/],
])('one of the first three results for "%s" has the answer', (query, answer) => {
  expect(
    search(query)
      .slice(0, 3)
      .map(({ text }) => text)
      .join('\n'),
  ).toMatch(answer);
});

test('an unknown word and an empty query find nothing', () => {
  expect(['the xylophone', '', '?'].flatMap(search)).toEqual([]);
});

test.each(['en', 'zh'])('each section for which the page’s search has questions in %s exists', (language) => {
  const addresses = searchSections(pages).map(({ id }) => id);
  expect(Object.keys(SEARCH_WORDS[language].questions.manual).filter((address) => !addresses.includes(address))).toEqual([]);
});
