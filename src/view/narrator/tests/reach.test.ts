/** All words about a reachable majority read one answer, so they cannot contradict each other. */
import { expect, test } from 'vitest';
import { reachOf } from '../../network/reach.ts';
import { linesOf, stepAt } from '../../step/step.ts';
import { EN } from '../../text/en.ts';
import { SettlingRun } from '../range/outcome.testkit.ts';
import { crash, demonstrate, restart, write } from './demonstrations.testkit.ts';

test('a leader whose only running follower needs a snapshot that cannot arrive does not reach a majority again', () => {
  const dropSnapshots = () => ({ type: 'filter-all', drop: ['MsgSnap'], hold: [] });
  const writes = [1, 2, 3, 4, 5].map((value) => write(value));
  const run = demonstrate({ voters: 3, snapshotEvery: 2, catchUpEntries: 0 }, crash(1), ...writes, crash(2), dropSnapshots, restart(1));
  const lines = linesOf(stepAt(run, run.ownCommands.head()).sentences(EN)).join(' ');
  expect(lines).toContain('Node 1 needs a snapshot, but its link drops snapshots.');
  expect(lines).not.toContain('can reach a majority again');
});

test('no node can lead in a cluster that loses every message', () => {
  const { world } = new SettlingRun({ voters: 3, loss: 1_000 }, 1);
  expect(reachOf(world.head, world.setup).map(({ canLead }) => canLead)).toEqual([false, false, false]);
});
