import { expect, test } from 'vitest';
import { presetScenario } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openInside } from './inside.testkit.ts';

async function lineAt(preset, step, substep, part) {
  const { substepsAt } = await openInside(presetScenario(preset, undefined, WITH_PROGRAMS), step);
  return substepsAt(step)
    [substep - 1].lines()
    .find((line) => line.includes(part));
}

test('a snapshot in the core leaves the disk as it was', async () => {
  expect(await lineAt('inside-snapshot', 95, 2, '(WAL)')).toMatch(/entry 1\b/);
});

test('earlier heartbeats are not drawn while a write is handled', async () => {
  expect(await lineAt('inside-write', 29, 2, '(rafthttp)')).toBeUndefined();
});

test('the entries of StartNode are committed at once', async () => {
  expect(await lineAt('inside-start', 3, 1, '(raft)')).toContain('commit 3');
});
