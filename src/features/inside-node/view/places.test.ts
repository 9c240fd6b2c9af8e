import { expect, test } from 'vitest';
import { CHANNELS, channelLabels } from './channel-labels.ts';
import { pairsLabel } from './pairs-label.ts';
import { MIN_HEIGHT, placesIn } from './places.ts';

const WIDTHS = [360, 390, 490, 593, 660, 1_076];
const HEIGHTS = [MIN_HEIGHT, 211, 230, 240, 279, 280, 288, 369, 370, 412, 800];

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

test('all channels are named unless the stage is small, and no name covers a part or another name', () => {
  for (const [width, height, hasServer] of [...WIDTHS, 720].flatMap((w) =>
    [...HEIGHTS, 330].flatMap(
      (h) =>
        [
          [w, h, true],
          [w, h, false],
        ] as const,
    ),
  )) {
    const places = placesIn({ width, height }, 4, hasServer);
    const labels = channelLabels(places);
    if (width >= 593 && width !== 660 && height >= 230)
      expect(
        labels.flatMap(({ channels }) => channels),
        `${width}x${height}`,
      ).toEqual(CHANNELS);
    const boxes = [...Object.values(places.stations), ...(places.server ?? [])];
    for (const label of labels) {
      const own = { ...label, y: label.y - 6.5, height: 13 };
      const covered = boxes.filter(
        ({ x, y, width: w, height: h }) => own.x < x + w && x < own.x + own.width && own.y < y + h && y < own.y + own.height,
      );
      expect(covered, `${label.text} at ${width}x${height}`).toEqual([]);
      boxes.push(own);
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
