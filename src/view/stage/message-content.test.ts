import { expect, test } from 'vitest';
import { settledRun } from '#testkit/sim/run';
import { EN } from '../text/index.ts';
import { messageContent } from './message-content.ts';

const { world, leader } = settledRun();
const { message } = world.act({ type: 'request', node: leader, op: { type: 'put', key: 'x', value: '7' } }).flights.at(-1);
const shown = (change, commit = 1) => {
  const { lines, cells } = messageContent({ ...message, ...change }, { health: 'up', commit }, EN).label;
  return [...lines, ...cells.map(({ term, text }) => (term === undefined ? text : `${term} ${text}`))];
};

test('an AppendEntries shows its last entries and counts the others', () => {
  expect(shown({})).toEqual(['AppendEntries', '1 x=7']);
  expect(shown({ entries: Array(9).fill(message.entries[0]) })).toEqual(['AppendEntries', '7+', '1 x=7', '1 x=7']);
});

test('a message that carries a new commit index differs from a heartbeat, on both algorithms', () => {
  const empty = { entries: [], commit: 2 };
  expect(shown(empty, 2)).toEqual(['AppendEntries', 'empty']);
  expect(shown(empty)).toEqual(['AppendEntries', 'commit 2']);
  expect(shown({ ...empty, type: 'MsgHeartbeat' }, 2)).toEqual(['Heartbeat']);
  expect(shown({ ...empty, type: 'MsgHeartbeat', rpc: {} })).toEqual(['AppendEntries', 'commit 2']);
  expect(shown({ ...empty, type: 'MsgHeartbeat', rpc: {} }, 2)).toEqual(['AppendEntries', 'heartbeat']);
});

test('a rejection names its term only if that deposes the receiver', () => {
  const nameAt = (term, options) =>
    messageContent({ ...message, type: 'MsgAppResp', entries: [], reject: true, term: 2 }, { health: 'up', term }, EN, options).names[0];
  expect(nameAt(1)).toBe('rejected: term 2');
  expect(nameAt(2)).toBe('rejected');
  expect(nameAt(1, { hidden: ['terms'] })).toBe('rejected');
});

test('an acknowledgement has one name, which its card and its short form share', () => {
  const { names, label, addressed } = messageContent(
    { ...message, type: 'MsgAppResp', from: 3, to: 1, entries: [], index: 2 },
    undefined,
    EN,
  );
  expect([names, label.lines, addressed.lines]).toEqual([['has entry 2', 'has 2'], ['has entry 2'], ['3→1 has 2']]);
});
