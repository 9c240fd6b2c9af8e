import { expect, test } from 'vitest';
import { DEFAULT_SETUP } from '#sim';
import { cut, frameAfter, only } from '../network/networks.testkit.ts';
import { linkPairs } from './layout.ts';
import { drawnSigns, networkLook } from './link-looks.ts';
import { dividedRing, ringLayout } from './ring.ts';

const ring = (count) => ringLayout(count, 700, 500);
const rows = (count) => ({ ...ring(count), rows: {} });
const HUB = only(5, '1-2 1-3 1-4 1-5');
const PARTITION = only(5, '1-2 3-4 3-5 4-5');

test.each([
  ['a hub', ring(5), [HUB], 'sparse', ''],
  ['one cut among five nodes', ring(5), [cut(2, 4)], 'bold', '2-4'],
  ['a one-way link among five nodes', ring(5), [cut(2, 4, false)], 'bold', ''],
  ['one cut among seven nodes', ring(7), [cut(2, 4)], 'plain', '2-4'],
  ['a one-way link among nine nodes', ring(9), [cut(2, 4, false)], 'plain', '2-4'],
  ['a hub in rows', rows(5), [HUB], 'sparse', ''],
  ['one cut in rows', rows(5), [cut(2, 4)], 'plain', '2-4'],
  ['a partition on one ring', ring(5), [PARTITION], 'sparse', ''],
  [
    'a partition with its wall',
    dividedRing(
      [
        [1, 2],
        [3, 4, 5],
      ],
      700,
      500,
    ),
    [PARTITION],
    'plain',
    '',
  ],
  ['a healthy network', ring(5), [], 'plain', ''],
  ['holding every message', ring(5), [{ type: 'hold-all', on: true }], 'plain', ''],
  ['one cut while every message is held', ring(5), [{ type: 'hold-all', on: true }, cut(2, 4)], 'bold', '2-4'],
])('the look of %s, and its scissors', (_name, layout, commands, look, scissors) => {
  const count = layout.places.length;
  const { links } = frameAfter(count, ...commands);
  const signsOf = drawnSigns(layout, links, DEFAULT_SETUP);
  const withScissors = linkPairs(count, links).filter((pair) => signsOf(pair).includes('cut'));
  expect([networkLook(layout, links), withScissors.map(({ a, b }) => `${a}-${b}`).join(' ')]).toEqual([look, scissors]);
});
