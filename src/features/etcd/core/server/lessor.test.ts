import { expect, test } from 'vitest';
import { Lessor } from './lessor.ts';

test('the remaining time of a lease is rounded down to seconds, as in etcd', () => {
  const lessor = new Lessor({ all: () => [{ id: 7n, ttl: 10 }] });
  lessor.promote(0, 0);
  expect([0, 1, 9_999].map((now) => lessor.remaining(7n, now))).toEqual([10, 9, 0]);
});
