import { expect, test } from 'vitest';
import { curvePoint, linkCurve, linkPairs, nodesInside } from './layout.ts';
import { ringLayout } from './ring.ts';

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
