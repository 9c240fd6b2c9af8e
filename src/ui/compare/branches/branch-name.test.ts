import { expect, test } from 'vitest';
import { distinctiveAct } from './branch-name.ts';

const write = { after: 59, command: { type: 'request', node: 3, op: { type: 'put', key: 'x', value: '7' } } };
const crash = (node) => ({ after: 70, command: { type: 'crash', node } });

test('a branch is known by its first command that no other branch shares', () => {
  const branches = [[write, crash(1)], [write, crash(2), crash(5)], [write], [crash(4)]].map((acts) => ({ acts, parted: 59 }));
  expect(branches.map((branch) => distinctiveAct(branch, branches))).toEqual([crash(1), crash(2), write, crash(4)]);
});
