/** A node's strip of entries and its timer ring agree with its state. */
import { expect, test } from 'vitest';
import { lastIndexOf } from '#sim';
import { run, settledRun, until } from '#testkit/sim/run';
import { stripCells } from './strip.ts';
import { arcPath, timerArc, timerPath } from './timer-arc.ts';

test.each([1, 2, 3])('each cell of a strip shows that node’s own disk and commit index (seed %i)', (seed) => {
  const { world, leader } = settledRun({}, seed);
  world.act({ type: 'partition', groups: [[(leader % 5) + 1], [1, 2, 3, 4, 5].filter((id) => id !== (leader % 5) + 1)] });
  const seen = new Set<string>();
  for (let write = 1; write <= 7; write++) {
    world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: `${write}` } });
    until(world, ({ nodes }) => {
      const clusterCommit = Math.max(...nodes.map(({ commit }) => commit));
      for (const node of nodes) {
        const cells = stripCells(node);
        expect(cells).toHaveLength(Math.min(6, lastIndexOf(node.log)));
        expect(cells.at(-1)?.index ?? 0).toBe(lastIndexOf(node.log));
        for (const { index, isOnDisk, isCommitted } of cells) {
          expect({ isOnDisk, isCommitted }).toEqual({ isOnDisk: index <= node.durable.last.index, isCommitted: index <= node.commit });
          seen.add(isCommitted ? 'committed' : index <= clusterCommit ? 'committed elsewhere' : isOnDisk ? 'on disk' : 'in memory');
        }
      }
      return clusterCommit > write;
    });
  }
  expect([...seen].sort()).toEqual(['committed', 'committed elsewhere', 'in memory', 'on disk']);
});

test.each([1, 2, 3])('at the start, the node with the shortest ring is the first to time out (seed %i)', (seed) => {
  const world = run({}, seed);
  const { nodes, time } = until(world, (frame) => frame.nodes.every(({ health }) => health === 'up'));
  const arcs = nodes.map((node) => timerArc(node, time, world.setup));
  const first = until(world, (frame) => frame.nodes.some(({ term }) => term > 0)).nodes.findIndex(({ term }) => term > 0);
  expect(new Set(arcs).size).toBeGreaterThan(1);
  expect(arcs[first]).toBe(Math.min(...arcs));
});

test('a candidate’s timer runs along its diamond', () => {
  expect(timerPath('candidate', 10, 0.375)).toBe('M-6.1 6.1L-12.2 0L0 -12.2');
});

test('an arc is drawn in real coordinates and ends at the top', () => {
  expect(arcPath(10, 0)).toBe('');
  expect(arcPath(10, 0.5)).toBe('M0 10A10 10 0 0 1 -10 0A10 10 0 0 1 0 -10');
  expect(arcPath(10, 1)).toBe('M0 -10A10 10 0 0 1 0 10A10 10 0 0 1 0 -10');
});
