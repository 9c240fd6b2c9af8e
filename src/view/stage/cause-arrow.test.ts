import { least } from 'd3';
import { expect, test } from 'vitest';
import { causeArrow } from './cause-arrow.ts';
import { extentOf, placeOf } from './layout.ts';
import { placeName } from './message-names.ts';
import { nodeSpace } from './node-labels.ts';
import { collisions, layoutFor, range, STAGES } from './stages.testkit.ts';

test.each(STAGES)('on a stage of %i by %i, the arrow joins its two nodes, and its name covers none', (width, height) => {
  for (const nodes of [range(1, 3), range(1, 5), range(1, 7)]) {
    const layout = layoutFor([nodes], width, height);
    const gap = (node, { x, y }) => Math.hypot(placeOf(layout, node).x - x, placeOf(layout, node).y - y) - extentOf(layout, node);
    for (const [from, to] of nodes.flatMap((a) => nodes.filter((b) => b !== a).map((b) => [a, b]))) {
      const { line, name } = causeArrow(layout, { type: 'MsgVote', from, to }, ['RequestVote', 'vote?']);
      expect([line.from, line.to].map((end) => least(nodes, (node) => gap(node, end)))).toEqual([from, to]);
      expect(Math.max(gap(from, line.from), gap(to, line.to))).toBeLessThan(2);
      expect(collisions(layout, [placeName(nodeSpace(layout), name, [])])).toEqual([]);
    }
  }
});

test('a message from a node that is not on the stage has no arrow', () => {
  expect(causeArrow(layoutFor([range(1, 3)], 600, 400), { type: 'MsgVote', from: 4, to: 1 }, [])).toBeUndefined();
});
