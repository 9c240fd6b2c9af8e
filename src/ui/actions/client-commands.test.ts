import { expect, test } from 'vitest';
import { readCommand, writeCommand } from './client-commands.ts';

const put = (after, value, key = 'x') => ({ after, command: { type: 'request', node: 1, op: { type: 'put', key, value } } });
const givenWith = (...commands) => [{ entries: commands.map((command) => ({ term: 1, command })) }];

test.each([
  ['the first write', [], undefined, '7'],
  ['low values', [put(10, '1'), put(20, '2')], undefined, '9'],
  ['a write that has replaced another', [put(10, '8')], undefined, '9'],
  ['typed values', [put(10, '41', 'y'), put(20, 'many'), put(30, '9'.repeat(60))], undefined, '42'],
  ['given logs', [], givenWith('x=7', 'x <- 12', 'add 99', undefined), '13'],
])('after %s, Write takes a new value', (_, acts, given, value) => {
  expect(writeCommand(1, { acts, cluster: { given } }).op.value).toBe(value);
});

test('Read asks for the latest key up to the step shown', () => {
  const scenario = { acts: [put(10, '1', 'a'), put(20, '2', 'b')] };
  expect([10, 11, 20, 21].map((step) => readCommand(1, scenario, step, 'x').op.key)).toEqual(['x', 'a', 'a', 'b']);
});
