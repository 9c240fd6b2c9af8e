import { expect, test } from 'vitest';
import { tagPlace } from './tag-place.ts';

const FULL = { visible: { from: 40, to: 300 }, start: 0, edge: 360, logsEnd: 290, rowEnd: 290, hasLane: true, taken: undefined };

test.each([
  ['in the empty slots', { logsEnd: 140, rowEnd: 90 }, { left: 148, level: 'row' }],
  ['above a full row', {}, { left: 40, level: 'lane' }],
  ['beside a request in the lane', { taken: { from: 90, to: 190 } }, { left: 240, level: 'lane' }],
  ['above the name, before a long request', { taken: { from: 130, to: 290 } }, { left: 0, level: 'lane' }],
  ['nowhere if the row and the lane are full', { taken: { from: 90, to: 290 } }, undefined],
  ['after a short log without a lane', { hasLane: false, rowEnd: 90 }, { left: 98, level: 'row' }],
])('a passing tag stands %s', (_where, room, place) => {
  expect(tagPlace({ ...FULL, ...room }, { row: 70, lane: 120 })).toEqual(place);
});
