import { expect, test } from 'vitest';
import { entryAt } from '#sim';
import { settledRun } from '#testkit/sim/run';
import { lettersOf } from '../drawing/text-width.ts';
import { EN } from '../text/index.ts';
import { brokenAt } from './broken.ts';
import { cellText, commandName } from './cell-text.ts';

/** What the cell says in the leader's log after this request. */
function written(op: Parameters<typeof put>[0]): string {
  return put(op);
}

function put(op: Extract<Parameters<ReturnType<typeof settledRun>['world']['act']>[0], { type: 'request' }>['op']): string {
  const { world, leader } = settledRun();
  world.act({ type: 'request', node: leader, op });
  const log = world.head.nodes[leader - 1]?.log;
  const entry = log === undefined ? undefined : entryAt(log, 2);
  return entry === undefined ? 'no entry' : cellText(EN, entry);
}

test('a cell says what was written, and never more letters than it has room for', () => {
  expect(written({ type: 'put', key: 'x', value: '7' })).toBe('x=7');
  expect(written({ type: 'put', key: 'x', value: 'hello' })).toBe('x=hel…');
  expect(written({ type: 'put', key: 'colour', value: '1' })).toBe('col…=1');
  expect(written({ type: 'put', key: 'colour', value: 'teal' })).toBe('c…=te…');
  expect(written({ type: 'delete', key: 'x' })).toBe('del x');
  expect(written({ type: 'cas', key: 'x', expect: '1', value: '2' })).toBe('x=2?');
  for (const word of ['', 'a', 'long name', '値値値値', '🚢🚢🚢🚢', '\u0000\n']) {
    for (const other of ['', '7', 'another long one', '船']) {
      for (const type of ['put', 'delete'] as const) expect(lettersOf(written({ type, key: word, value: other }))).toBeLessThanOrEqual(6);
    }
  }
});

test('a broken property marks the cell that is missing or wrong, and the committed ones that it contradicts', () => {
  const { world, leader } = settledRun();
  const { head } = world;
  const index = 1;
  expect(brokenAt(head)(leader, index)).toBe(false);
  const violation = { property: 'leader-completeness', nodes: [leader], term: 1, index, frame: head.number, expected: false } as const;
  const nodes = head.nodes.map((node) =>
    node.id === leader ? { ...node, log: { ...node.log, buffer: [{ ...node.log.buffer[0], term: 9 }] } } : node,
  ) as typeof head.nodes;
  const isBroken = brokenAt({ ...head, nodes, violations: [violation] });
  expect(head.nodes.map(({ id }) => isBroken(id, index))).toEqual([true, true, true, true, true]);
  expect(isBroken(leader, 2)).toBe(false);
  const alike = brokenAt({ ...head, violations: [violation] });
  expect(head.nodes.filter(({ id }) => alike(id, index)).map(({ id }) => id)).toEqual([leader]);
});

test.each(['write-ahead', 'fresh-reads'] as const)('a reply that violates %s marks no cell', (property) => {
  const { world, leader } = settledRun();
  const violation = { property, nodes: [leader], term: 1, index: 1, frame: 1, expected: false } as const;
  expect(brokenAt({ ...world.head, violations: [violation] })(leader, 1)).toBe(false);
});

test('a sentence shortens a large value of an etcd server, but not its key', () => {
  const key = '/registry/services/endpoints/default/kubernetes';
  expect(commandName(EN, { type: 'put', key, value: 'v'.repeat(10_000) })).toBe(`${key}=${'v'.repeat(31)}…`);
});
