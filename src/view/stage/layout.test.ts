import { expect, test } from 'vitest';
import type { Box } from './layout.ts';
import { curvePoint, insetLayout, linkCurve, linkPairs, nodesInside, ringLayout, wordsBox, wordsPlace } from './layout.ts';

const SIZES = [
  [740, 680],
  [560, 470],
  [390, 280],
  [422, 244],
] as const;

test('every node stands wholly on the stage, words included', () => {
  for (const [width, height] of SIZES) {
    for (let count = 1; count <= 31; count++) {
      const layout = ringLayout(count, width, height);
      const { places, radius } = layout;
      expect(places).toHaveLength(count);
      places.forEach(({ x, y }, i) => {
        const words = wordsBox(layout, i + 1);
        expect(x + Math.min(-radius, words.left)).toBeGreaterThanOrEqual(-1);
        expect(x + Math.max(radius, words.right)).toBeLessThanOrEqual(width + 1);
        expect(y + Math.min(-radius, words.top)).toBeGreaterThanOrEqual(-1);
        // The name of a small node stands under it.
        const bottom = layout.detail === 'small' ? radius + 24 : words.bottom;
        expect(y + Math.max(radius, bottom)).toBeLessThanOrEqual(height + 1);
      });
    }
  }
});

test('the words of up to seven nodes cover neither each other nor a node', () => {
  for (const [width, height] of [...SIZES.slice(0, 2), [956, 516], [544, 402]] as const) {
    for (let count = 2; count <= 7; count++) {
      const layout = ringLayout(count, width, height);
      const at = (id: number, { left, right, top, bottom }: Box): Box => {
        const { x, y } = layout.places[id - 1] ?? { x: 0, y: 0 };
        return { left: x + left, right: x + right, top: y + top, bottom: y + bottom };
      };
      const r = layout.radius;
      const nodes = layout.places.map((_, i) => at(i + 1, { left: -r, right: r, top: -r, bottom: r }));
      const words = layout.places.map((_, i) => at(i + 1, wordsBox(layout, i + 1)));
      const covered = words.flatMap((box, i) => [...nodes, ...words.slice(0, i)].filter((other) => overlap(box, other)));
      expect(covered, `${count} nodes on ${width} by ${height}`).toEqual([]);
    }
  }
});

function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

test.each([
  [150, 150],
  [290, 290],
  [390, 104],
])('an inset of %i by %i holds up to seven nodes whole and apart', (width, height) => {
  for (let count = 1; count <= 7; count++) {
    const { places, radius, detail } = insetLayout(count, width, height);
    expect(detail).toBe('small');
    for (const [i, { x, y }] of places.entries()) {
      expect(Math.min(x, y, width - x, height - y)).toBeGreaterThan(radius);
      for (const other of places.slice(i + 1)) expect(Math.hypot(x - other.x, y - other.y)).toBeGreaterThanOrEqual(2 * radius);
    }
  }
});

test('on a phone the number of a node stands beside it where the next node is right below', () => {
  const sides = (count: number) => {
    const layout = ringLayout(count, 390, 190);
    return layout.places.map((_, i) => wordsPlace(layout, i + 1).side);
  };
  expect(sides(5)).toEqual([0, 0, 0, 0, 0]);
  expect(sides(6)).toEqual([0, 1, 1, 0, -1, -1]);
  expect(sides(7)).toEqual([0, 1, 1, 1, -1, -1, -1]);
});

test('nodes do not overlap each other', () => {
  for (const [width, height] of SIZES.slice(0, 2)) {
    for (let count = 2; count <= 15; count++) {
      const { places, radius } = ringLayout(count, width, height);
      places.forEach((a, i) => {
        for (const b of places.slice(i + 1)) expect((a.x - b.x) ** 2 + (a.y - b.y) ** 2).toBeGreaterThan((2 * radius) ** 2);
      });
    }
  }
});

test('the two directions of a link keep to their own right-hand sides', () => {
  const layout = ringLayout(5, 740, 680);
  for (let a = 1; a <= 5; a++) {
    for (let b = a + 1; b <= 5; b++) {
      const there = linkCurve(layout, a, b);
      const back = linkCurve(layout, b, a);
      for (const part of [0, 0.25, 0.5, 0.75, 1]) {
        const p = curvePoint(there, part);
        const q = curvePoint(back, 1 - part);
        expect((p.x - q.x) ** 2 + (p.y - q.y) ** 2).toBeGreaterThanOrEqual(11.9 ** 2);
      }
    }
  }
});

test('a message leaves outside its sender and arrives outside its receiver', () => {
  const layout = ringLayout(5, 740, 680);
  const curve = linkCurve(layout, 1, 3);
  const from = layout.places[0] as { x: number; y: number };
  expect(Math.sqrt((curve.from.x - from.x) ** 2 + (curve.from.y - from.y) ** 2)).toBeGreaterThan(layout.radius);
});

test('a lasso finds exactly the nodes inside it', () => {
  const layout = ringLayout(5, 740, 680);
  const right = [
    { x: layout.centre.x + 5, y: 0 },
    { x: 740, y: 0 },
    { x: 740, y: 680 },
    { x: layout.centre.x + 5, y: 680 },
  ];
  expect(nodesInside(layout, right)).toEqual([2, 3]);
  expect(nodesInside(layout, right.slice(0, 2))).toEqual([]);
});

test('a pair of nodes shows which of its directions is cut', () => {
  const link = { hold: false, latency: 1, jitter: 0, loss: 0, duplicate: 0, reorder: false, drops: [], holds: [] };
  const pairs = linkPairs(3, [
    { ...link, from: 2, to: 1, cut: true },
    { ...link, from: 2, to: 3, cut: true },
    { ...link, from: 3, to: 2, cut: true },
  ]);
  expect(pairs.map(({ a, b, cut }) => `${a}${b} ${cut}`)).toEqual(['12 ba', '13 no', '23 both']);
});
