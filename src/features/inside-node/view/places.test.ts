import { expect, test } from 'vitest';
import { pairsLabel } from './pairs-label.ts';
import { MIN_HEIGHT, placesIn } from './places.ts';

const WIDTHS = [360, 390, 490, 593, 660, 1_076];
const HEIGHTS = [MIN_HEIGHT, 211, 240, 279, 280, 288, 369, 370, 412, 800];

test('at every size the rows stand in order inside the frame, each high enough for its text', () => {
  for (const width of WIDTHS) {
    for (const height of HEIGHTS) {
      const { frame, stations, bars } = placesIn({ width, height }, 4, true);
      const { api, loop, core, unstable, memory, disk } = stations;
      let bottom = frame.y;
      for (const box of [api, loop, core, unstable, memory, disk, ...bars]) {
        expect(box.y, `${width}x${height}`).toBeGreaterThanOrEqual(bottom - 0.01);
        expect(box.height, `${width}x${height}`).toBeGreaterThanOrEqual(bars.includes(box) ? 15 : 18);
        bottom = box.y + box.height;
      }
      expect(bottom, `${width}x${height}`).toBeLessThanOrEqual(frame.y + frame.height);
      expect(frame.y + frame.height).toBeLessThanOrEqual(height);
    }
  }
});

test('peers stay inside the picture and do not touch each other', () => {
  for (const width of WIDTHS) {
    for (const height of HEIGHTS) {
      for (const count of [1, 2, 4, 6]) {
        const { peers, radius } = placesIn({ width, height }, count, false);
        let bottom = 0;
        for (const { x, y } of peers) {
          expect(y - radius, `${count} at ${width}x${height}`).toBeGreaterThan(bottom);
          expect(x + radius).toBeLessThan(width);
          bottom = y + radius;
        }
        expect(bottom).toBeLessThan(height);
      }
    }
  }
});

test('the label of the store fits its room', () => {
  const pairs = new Map(Object.entries({ a: '1', b: '2', city: 'Berlin' }));
  expect([30, 17, 13, 6].map((room) => pairsLabel(pairs, room))).toEqual([
    'a=1 b=2 city=Berlin',
    '… b=2 city=Berlin',
    '… city=Berlin',
    'city=…',
  ]);
  expect(pairsLabel(new Map(), 10)).toBe('∅');
});
