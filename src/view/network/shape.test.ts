import { expect, test } from 'vitest';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import { cut, frameAfter, only } from './networks.testkit.ts';
import { shapeText } from './shape.ts';

const HUB = only(5, '1-2 1-3 1-4 1-5');
const HOLD_ALL = { type: 'hold-all', on: true };
const chainOf = (count) => only(count, Array.from({ length: count - 1 }, (_, i) => `${i + 1}-${i + 2}`).join(' '));

test.each([
  ['Only node 1 reaches the others', 5, [HUB]],
  ['Only node 2 reaches the others', 3, [cut(1, 3)]],
  ['The links form a chain: 2 ⇄ 4 ⇄ 1 ⇄ 3 ⇄ 5', 5, [only(5, '2-4 4-1 1-3 3-5')]],
  ['The links form a chain from node 1 to node 12', 12, [chainOf(12)]],
  ['The links form a ring, so each node has two neighbours', 5, [only(5, '1-2 2-3 3-4 4-5 5-1')]],
  ['Node 3 can send but not receive', 3, [cut(1, 3, false), cut(2, 3, false)]],
  ['Node 3 can receive but not send', 3, [cut(3, 1, false), cut(3, 2, false)]],
  ['Only the link 2 → 4 is cut', 5, [cut(2, 4, false)]],
  ['Only the link 2 ⇄ 7 is cut', 9, [cut(2, 7)]],
  ['Only the link 2 ⇄ 4 is cut', 5, [HOLD_ALL, cut(2, 4)]],
  ['Only the links 1 ⇄ 2 and 3 → 4 are blocked', 5, [cut(1, 2), { type: 'link', from: 3, to: 4, both: false, loss: 1_000 }]],
  ['Node 4 can reach only node 2, and node 5 only node 3', 5, [only(5, '1-2 1-3 2-3 2-4 3-5')]],
  ['Node 5 can reach only node 1', 5, [cut(5, 2), cut(5, 3), cut(5, 4)]],
  ['Only the links 1 ⇄ 2, 2 ⇄ 3, 3 ⇄ 4 and 3 ⇄ 5 are open', 5, [only(5, '1-2 2-3 3-4 3-5')]],
  ['Node 3 is cut off; among the rest, only node 1 reaches the others', 5, [only(5, '1-2 1-4 1-5')]],
  // Every node has at most two links, but there is no single path.
  ['Only the links 1 ⇄ 2, 2 ⇄ 3, 4 ⇄ 5 and 5 ⇄ 6 are open', 6, [only(6, '1-2 2-3 4-5 5-6')]],
  ['Only the links 1 ⇄ 2, 1 ⇄ 3, 1 ⇄ 4 and 1 ⇄ 5 are open', 5, [HUB, { type: 'crash', node: 1 }]],
  ['Only the links 1 ⇄ 3, 1 ⇄ 4, 1 ⇄ 5 and 2 → 1 are open', 5, [HUB, cut(1, 2, false)]],
  ['14 of the 21 links are cut in one or both directions', 7, [only(7, '1-2 1-3 2-3 3-4 4-5 5-6 6-7')]],
])('%s', (sentence, voters, commands) => {
  expect(shapeText(EN, frameAfter(voters, ...commands))).toBe(sentence);
});

test.each([
  ['a healthy network', []],
  ['a plain partition', [only(5, '1-2 3-4 3-5 4-5')]],
  ['holding every message', [HOLD_ALL]],
  ['a link that loses only some messages', [{ type: 'link', from: 1, to: 2, both: true, loss: 900 }]],
])('%s has no shape', (_name, commands) => {
  expect(shapeText(EN, frameAfter(5, ...commands))).toBeUndefined();
});

test('a shape is described in Chinese', () => {
  expect(shapeText(ZH, frameAfter(5, only(5, '1-2 1-4 1-5')))).toBe('节点 3 被隔离；在其余节点之间，只有节点 1 能连通其他节点');
});
