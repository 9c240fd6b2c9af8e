import { expect, test } from 'vitest';
import { emphasisAmong } from './emphasis.ts';
import { headingOf, placeMessages } from './message-spots.ts';
import { Space } from './space.ts';

const earlier = (importance) => ({ importance, isOfStep: false, isLost: false });
const own = (importance) => ({ ...earlier(importance), isOfStep: true });

test.each([
  ['heartbeats beside entries', [earlier('routine'), earlier('news')], [true, false]],
  ['commit notices sent with TimeoutNow', [own('notice'), own('news')], [true, false]],
  ['the notices of a commit, beside late replies', [own('notice'), earlier('news')], [false, false]],
  ['heartbeats alone', [earlier('routine'), own('routine')], [false, false]],
])('dimming: %s', (_, messages, dimmed) => {
  expect(messages.map(emphasisAmong(messages)).map(({ isDimmed }) => isDimmed)).toEqual(dimmed);
});

test.each([
  [earlier('news'), own('news')],
  [own('notice'), own('news')],
  [{ ...own('news'), isLost: true }, own('news')],
])('where one label fits, %j gives way to %j', (...messages) => {
  const curve = { from: { x: 0, y: 12 }, control: { x: 75, y: 12 }, to: { x: 150, y: 12 } };
  const trip = { curve, progress: 0.5, wanted: 0.5, end: 1, least: 0, most: 1, label: { width: 80, height: 20 } };
  const travellers = messages.map(emphasisAmong(messages)).map((emphasis, i) => ({ ...trip, ...emphasis, key: `${i}`, lane: `${i}` }));
  const spots = placeMessages(new Space({ left: 0, top: 0, right: 150, bottom: 24 }), travellers, true);
  expect(travellers.map(({ key }) => spots.get(key).look)).toEqual(['sign', 'label']);
});

test('a label that has moved aside points back at its receiver', () => {
  const curve = { from: { x: 0, y: 0 }, control: { x: 20, y: 0 }, to: { x: 40, y: 0 } };
  expect([0, 30, -30].map((y) => Math.sign(headingOf(curve, { x: 20, y }).y))).toEqual([0, -1, 1]);
});
