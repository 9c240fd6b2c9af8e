import { expect, test } from 'vitest';
import { tagPlace } from './tag-place.ts';

const ROW = { start: 0, edge: 360, entriesEnd: 280, slotsEnd: 280, valuesStart: 360, hasLane: true, taken: undefined };
const widthAt = (level, isBrief) => (isBrief ? 62 : level === 'lane' ? 120 : 70);
const NO_ROOM = { hasLane: false, slotsEnd: 300 };

test.each([
  ['at the end of the lane', {}, { from: 240, level: 'lane', isBrief: false }],
  ['above the name, before a long request', { taken: { from: 130, to: 280 } }, { from: 0, level: 'lane', isBrief: false }],
  ['after the slots if the lane is full', { taken: { from: 90, to: 280 } }, { from: 280, level: 'end', isBrief: false }],
  ['after the slots if there is no lane', { hasLane: false }, { from: 280, to: 360, level: 'end' }],
  ['before the values if it fits there', { hasLane: false, slotsEnd: 220, valuesStart: 300 }, { from: 220, to: 300, level: 'end' }],
  ['without its reason in a narrow row', { hasLane: false, slotsEnd: 295 }, { from: 295, level: 'end', isBrief: true }],
  ['without its reason if that would cover a value', { hasLane: false, slotsEnd: 235, valuesStart: 300 }, { to: 300, isBrief: true }],
  ['partly on an empty slot if nothing else is free', { ...NO_ROOM, entriesEnd: 200 }, { from: 298, to: 360, level: 'end' }],
])('a verdict stands %s', (_where, room, place) => {
  expect(tagPlace({ ...ROW, ...room }, widthAt, true)).toMatchObject(place);
});

test.each([
  ['a value', { slotsEnd: 280, valuesStart: 300 }],
  ['an entry', { entriesEnd: 300 }],
  ['a slot that a request checks', { entriesEnd: 200, taken: { from: 200, to: 300 } }],
])('a tag never covers %s', (_what, room) => {
  expect(tagPlace({ ...ROW, ...NO_ROOM, ...room }, widthAt, true)).toBeUndefined();
});

test.each([
  ['lane', { taken: { from: 90, to: 280 } }],
  ['slots', { hasLane: false, entriesEnd: 200 }],
])('any other tag leaves the values in sight if its first line fits the %s', (level, room) => {
  expect(tagPlace({ ...ROW, valuesStart: 300, ...room }, widthAt, false)).toMatchObject({ level, isBrief: true });
});

test('a tag covers the configurations only if it does not fit after them', () => {
  const room = { ...ROW, edge: 390, slotsEnd: 190, membersEnd: 310, valuesStart: 390, hasLane: false };
  expect([80, 81].map((width) => tagPlace(room, () => width, true).from)).toEqual([310, 190]);
});

test('a follower’s state never stands in the column of the voters', () => {
  const room = { ...ROW, hasLane: false, membersEnd: 360 };
  expect(tagPlace(room, widthAt, false)).toMatchObject({ from: 280, level: 'end' });
  expect(tagPlace({ ...room, keepsMembers: true }, widthAt, false)).toBeUndefined();
});
