import { expect, test } from 'vitest';
import { writtenKey } from './written-key.ts';

const keysFrom = (...firstKeys) => ({ keys: firstKeys.map((from, at) => ({ region: at + 1, from })) });

test('Write uses a key of the region that is shown', () => {
  expect([1, 2, 3].map((region) => writtenKey(keysFrom('', 'h', 'p'), region))).toEqual(['a', 'h', 'x']);
  expect(writtenKey(keysFrom('', 'a'), 1)).toBe('0');
  expect(writtenKey({}, 1)).toBe('x');
});
