/** The substeps inside machines that run a whole etcd, under random faults: they leave nothing out, and have the machines' own order. */
import { expect, test } from 'vitest';
import { storm } from '../../src/features/etcd/core/chaos/storm.testkit.ts';
import { wrongSteps } from '../../src/features/inside-node/core/order.testkit.ts';

test.each([35, 39])('clients, locks and leases of etcd while machines crash: seed %i', (seed) => {
  expect(wrongSteps(`storm ${seed}`, () => storm(seed))).toEqual([]);
});
