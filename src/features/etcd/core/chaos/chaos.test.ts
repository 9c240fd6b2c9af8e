/** What the campaign beside this file looks for is found when it is there. */
import { afterEach, expect, test, vi } from 'vitest';
import { Leases } from '../store/leases.ts';
import { storm } from './storm.testkit.ts';
import { complaintsAbout } from './verdict.testkit.ts';

/** A holder of the lock is cut off, and another one is given it. */
const CANARY = 17;

afterEach(() => vi.restoreAllMocks());

test('a revoke that deletes the keys and leaves the lease is found', { timeout: 300_000 }, () => {
  vi.spyOn(Leases.prototype, 'remove').mockImplementation(() => {});
  const complaints = complaintsAbout(storm(CANARY));
  expect(complaints).toContainEqual(expect.stringContaining('the lock has 2 holders whose leases live'));
  expect(complaints).toContainEqual(expect.stringMatching(/node 1 still has the lease \w+, which has ended/));
});
