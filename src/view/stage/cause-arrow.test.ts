import { expect, test } from 'vitest';
import { causeArrow } from './cause-arrow.ts';
import { extentOf, placeOf } from './layout.ts';
import { badgeArea } from './places/badge.ts';
import { distanceTo } from './space.ts';
import { layoutFor, range, STAGES } from './stages.testkit.ts';

const pairsOf = (nodes) => nodes.flatMap((a) => nodes.filter((b) => b !== a).map((b) => [a, b]));

test.each(STAGES)('on a stage of %i by %i, the arrow joins its two nodes, and ends at a rim or a badge', (width, height) => {
  for (const nodes of [range(1, 3), range(1, 5), range(1, 7)]) {
    const layout = layoutFor([nodes], width, height);
    const gap = (node, end) =>
      Math.min(
        Math.hypot(placeOf(layout, node).x - end.x, placeOf(layout, node).y - end.y) - extentOf(layout, node),
        distanceTo(badgeArea(layout, node), end),
      );
    for (const [from, to] of pairsOf(nodes)) {
      const { line } = causeArrow(layout, { type: 'MsgVote', from, to });
      expect(Math.max(gap(from, line.from), gap(to, line.to))).toBeLessThan(2);
      const [start, end] = [from, to].map((node) => placeOf(layout, node));
      expect((line.to.x - line.from.x) * (end.x - start.x) + (line.to.y - line.from.y) * (end.y - start.y)).toBeGreaterThan(0);
    }
  }
});

test('a message from a node that is not on the stage has no arrow', () => {
  expect(causeArrow(layoutFor([range(1, 3)], 600, 400), { type: 'MsgVote', from: 4, to: 1 })).toBeUndefined();
});

test('no arrow crosses a wall', () => {
  const layout = layoutFor([range(1, 7), range(8, 12)], 750, 510);
  expect([7, 8].map((to) => causeArrow(layout, { type: 'MsgApp', from: 1, to }) !== undefined)).toEqual([true, false]);
});
