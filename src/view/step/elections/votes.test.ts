import { expect, test } from 'vitest';
import { crash, DELIVER_ALL, deliver, lastStep, led, MANUAL, partition, timeout } from '../../narrator/range/staging.testkit.ts';
import { EN } from '../../text/en.ts';

test('a denial for an outdated log gives the candidate’s last entry, and then the voter’s', () => {
  const run = led()
    .give(MANUAL, partition([1, 2, 3, 4]))
    .write('7')
    .give(DELIVER_ALL, { type: 'heal-all' }, crash(1), timeout(5));
  expect(lastStep(deliver(run, 5, 2)).sentences(EN).reason.text).toContain(
    'Node 5’s log ends at entry 1 of term 1. The voter’s log ends at entry 2 of term 1',
  );
});
