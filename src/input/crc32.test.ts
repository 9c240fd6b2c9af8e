import { expect, test } from 'vitest';
import { crc32 } from './crc32.ts';

test('the standard check value is the same in one piece and in two', () => {
  const bytes = new TextEncoder().encode('123456789');
  expect([crc32(0, bytes), crc32(crc32(0, bytes.subarray(0, 4)), bytes.subarray(4))]).toEqual([0xcbf43926, 0xcbf43926]);
});
