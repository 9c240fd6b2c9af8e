import { expect, test } from 'vitest';
import { clockOf } from '../view/index.ts';
import { example } from './examples.testkit.ts';

test('a partition ends at the first reply that crosses it, and not after the election that follows', async () => {
  // The network healed at 15:24:34.6, and m1 followed a leader again at 15:24:37.
  const { report } = await example('leader-in-minority');
  expect(report.partitions.map(({ members, to }) => [members, clockOf(report)(to)])).toEqual([[['m1', 'm2'], '15:24:35']]);
});

test('the leader that a partition deposes is not said to have lost its leader', async () => {
  const { steps } = await example('leader-in-minority');
  expect(steps).toContain('15:24:19.261 m1 is no longer the leader.');
  expect(steps).toContain('15:24:19.250 m5 has lost its leader.');
});
