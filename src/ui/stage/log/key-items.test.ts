import { expect, test } from 'vitest';
import { settledRun } from '#testkit/sim/run';
import { keyItems } from './key-items.ts';

const { nodes } = settledRun({ voters: 3 }).world.head;
const SETTLED = { nodes, marks: [], railed: [], hasLabels: false, hidden: [], keepsUnsaved: false };

test('the key names only the states that are drawn', () => {
  expect(keyItems(SETTLED)).toEqual(['stable', 'committed']);
  expect(
    keyItems({
      ...SETTLED,
      nodes: nodes.map((node) => ({ ...node, durable: { ...node.durable, last: { term: 0, index: 0 } }, stable: 0, commit: 0 })),
    }),
  ).toEqual(['unstable', 'stable']);
});

test('hidden commits keep their name where the logs are the whole picture', () => {
  expect(keyItems({ ...SETTLED, hidden: ['commits'] })).not.toContain('committed');
  expect(keyItems({ ...SETTLED, hidden: ['commits', 'ring'] })).toContain('committed');
});

test('a conflict comes first, so that a full line does not omit it', () => {
  expect(keyItems({ ...SETTLED, marks: [{ shape: 'cell', node: 1, index: 1, tone: 'rival' }] })[0]).toBe('rival');
});

test('the number in a narrow cell is named as a term, unless terms are hidden', () => {
  expect(keyItems({ ...SETTLED, hasBareTerms: true })[0]).toBe('term');
  expect(keyItems({ ...SETTLED, hasBareTerms: true, hidden: ['terms'] })).not.toContain('term');
});
