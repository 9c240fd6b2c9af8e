import { expect, test } from 'vitest';
import { capitalized, concatBytes, countBefore, latin1Bytes, latin1Text, listed, plural } from './index.ts';

test('every byte survives as text, also beyond one chunk', () => {
  const bytes = Uint8Array.from({ length: 20_000 }, (_, at) => at % 256);
  expect(latin1Text(bytes)).toBe(Buffer.from(bytes).toString('latin1'));
  expect(latin1Bytes(latin1Text(bytes))).toEqual(bytes);
  expect(concatBytes([bytes.subarray(0, 7), new Uint8Array(), bytes.subarray(7)])).toEqual(bytes);
});

test('the binary search counts the items before a value', () => {
  expect([0, 1, 2, 3, 4].map((value) => countBefore([1, 2, 2, 3], (item) => item < value))).toEqual([0, 0, 1, 3, 4]);
});

test('English lists, counts and capitals', () => {
  expect([[], [1], [1, 2], [1, 2, 3]].map(listed)).toEqual(['', '1', '1 and 2', '1, 2 and 3']);
  expect([plural(0, 'node'), plural(1, 'node'), plural(2, 'entry', 'entries')]).toEqual(['0 nodes', '1 node', '2 entries']);
  expect(['', 'the leader'].map(capitalized)).toEqual(['', 'The leader']);
});
