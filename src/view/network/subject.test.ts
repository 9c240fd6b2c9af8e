import { expect, test } from 'vitest';
import { DEFAULT_SETUP } from '#sim';
import { cut, only } from './networks.testkit.ts';
import { networkSubject } from './subject.ts';

const HUB = only(3, '1-2 1-3');
const WRITE = { type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } };
const ISOLATE = { type: 'partition', groups: [[1], [2, 3]] };
const [HEAL, ADD, HOLD_ALL] = [{ type: 'heal-all' }, { type: 'add-machine' }, { type: 'hold-all', on: true }];

/** The commands of one group follow each other at once, and events lie between two groups. */
const actsOf = (groups) => groups.flatMap((group, i) => group.map((command, j) => ({ after: 100 * i + j, command })));

test.each([
  ['a hub', [[HUB]], 'network'],
  ['a hub that is healed later', [[HUB], [HEAL]], 'network'],
  ['a hub in a run with a write', [[WRITE], [HUB]], 'both'],
  ['a one-way cut', [[cut(1, 2, false)]], 'network'],
  ['a held link', [[{ type: 'link', from: 1, to: 2, both: true, hold: true }]], 'network'],
  ['cuts that become a partition only later', [[cut(1, 2)], [cut(1, 3)]], 'network'],
  ['a machine that joins both sides of a partition', [[ISOLATE], [ADD]], 'network'],
  ['a healthy run', [[WRITE]], undefined],
  ['a partition', [[ISOLATE], [HEAL]], undefined],
  ['consecutive cuts that end in a partition', [[cut(1, 2), cut(1, 3)]], undefined],
  ['a partition that is healed link by link at once', [[ISOLATE], [2, 3].map((id) => ({ ...cut(1, id), type: 'heal' }))], undefined],
  ['a lossy link', [[{ type: 'link', from: 1, to: 2, both: true, loss: 500 }]], undefined],
  ['holding every message, also after a machine joins', [[HOLD_ALL], [ADD]], undefined],
])('the subject of %s', (_name, groups, subject) => {
  expect(networkSubject(DEFAULT_SETUP, 3, actsOf(groups))).toBe(subject);
});

test('given logs matter without any write', () => {
  expect(networkSubject({ ...DEFAULT_SETUP, given: [] }, 3, actsOf([[HUB]]))).toBe('both');
});
