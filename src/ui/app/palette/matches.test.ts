import { expect, test } from 'vitest';
import { matches } from './matches.ts';

const ROWS = [
  { name: 'Stop the steady client', more: '', detail: undefined, aliases: [] },
  { name: 'stopc', more: 'A channel', detail: 'A channel', aliases: [] },
  { name: 'errorC', more: 'A channel', detail: 'A channel', aliases: ['stopHTTP', 'raftNode.stop'] },
];

test.each([
  ['stopHTTP', ['stopHTTP → errorC']],
  ['stopc', ['stopc']],
  ['stop', ['Stop the steady client', 'raftNode.stop → errorC', 'stopc']],
  ['', ['Stop the steady client']],
])('%j finds commands first, then entries by name and by alias', (typed, names) => {
  expect(matches(ROWS, typed, '').map(({ name }) => name)).toEqual(names);
});

test.each(['no-op', 'What is a no-op?', 'why does a new leader append a no-op?'])('%j finds the section that answers it', (typed) => {
  const section = { name: 'Why a new leader appends a no-op', more: '', detail: 'Chapter 6', aliases: [] };
  expect(matches([...ROWS, section], typed, 'a, the')).toEqual([section]);
});
