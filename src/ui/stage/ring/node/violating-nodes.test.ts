import { expect, test } from 'vitest';
import { violatingNodes } from './violating-nodes.ts';

const leader = (id, term) => ({ id, term, health: 'up', state: 'StateLeader' });
const markedAt = (number, property, nodes) =>
  violatingNodes({ number, nodes, violations: [{ property, nodes: [1, 2], term: 1, frame: 5 }] });

test('two leaders of one term are marked for as long as they lead it', () => {
  expect(markedAt(9, 'election-safety', [leader(1, 1), leader(2, 1)])).toEqual([1, 2]);
  expect(markedAt(9, 'election-safety', [leader(1, 1), leader(2, 2)])).toEqual([1]);
});

test('the nodes of another violation are marked only in its step', () => {
  expect([5, 6].map((step) => markedAt(step, 'log-matching', [leader(1, 1), leader(2, 2)]))).toEqual([[1, 2], []]);
});
