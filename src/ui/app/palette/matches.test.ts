import { expect, test } from 'vitest';
import { EN, SEARCH_WORDS } from '#view/text';
import { TextSearch } from '../../controls/search/text-search.ts';
import { answerLabel, findAnswers } from '../../course/search/answers.ts';
import { mergedResults } from './matches.ts';

const crash = {};
const COMMANDS = [
  { name: 'Stop the steady client', action: {} },
  { name: 'Node 1: Crash', action: crash },
  { name: 'Node 2: Crash', action: crash },
  { name: 'Panel: Nodes and options', action: {} },
  { name: 'Panel: Logs', action: {} },
];
const explanation = { en: 'A channel', zh: '通道' };
const ENTRIES = [
  { name: 'stopc', explanation },
  { name: 'errorC', explanation, aliases: ['stopHTTP', 'raftNode.stop'] },
];
const commandSearch = new TextSearch(COMMANDS, ({ name }) => ({ title: name, keywords: [], sentences: '' }), SEARCH_WORDS.en.synonyms);

function namesFor(query) {
  const results = mergedResults(query, commandSearch, findAnswers(query, EN, ENTRIES));
  return results.map(({ item }) => item.name ?? answerLabel(item, query, EN));
}

test.each([
  ['stopHTTP', ['stopHTTP → errorC']],
  ['stopc', ['stopc']],
  ['stop', ['Stop the steady client', 'raftNode.stop → errorC']],
  ['how do I kill node 2', ['Node 2: Crash']],
])('%j lists a named command first, and identifiers by name and by alias', (query, names) => {
  expect(namesFor(query).slice(0, names.length)).toEqual(names);
});

test('a command is listed first for one node, and last for the others', () => {
  const names = namesFor('crash');
  expect([names[0], names.at(-1)]).toEqual(['Node 1: Crash', 'Node 2: Crash']);
  expect(names.length).toBeGreaterThan(2);
});

test.each(['What is a log?', '日志是什么'])('the question %j is not answered by a command', (query) => {
  expect(COMMANDS.map(({ name }) => name)).not.toContain(namesFor(query)[0]);
});

test.each(['no-op', 'What is a no-op?', 'why does a new leader append a no-op?'])('%j finds the section that answers it', (query) => {
  expect(namesFor(query).slice(0, 2)).toContain('Course: Why a new leader appends a no-op');
});
