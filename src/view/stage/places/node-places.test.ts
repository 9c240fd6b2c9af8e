import { expect, test } from 'vitest';
import { placeOf } from '../layout.ts';
import { contentAt, SIZES } from '../plan/plan.testkit.ts';
import { planStage } from '../plan/plan-stage.ts';
import { ringLayout } from '../ring.ts';
import { distanceTo } from '../space.ts';
import { intersect, range } from '../stages.testkit.ts';
import { badgeArea } from './badge.ts';
import { hasRoomForLabels, nodePlaces } from './node-places.ts';

const areaOf = ({ left, right, top, bottom }) => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
  width: right - left,
  height: bottom - top,
});

/** Returns every ring and every pair of bands that a stage of this size draws. */
function layoutsAt(size) {
  return range(1, 9).flatMap((count) => {
    const ids = range(1, count);
    const divisions = [[ids], ...range(1, count - 1).map((first) => [ids.slice(0, first), ids.slice(first)])];
    return divisions.flatMap((sides) => {
      const plan = planStage(contentAt(size, sides));
      const layout = plan.layout ?? ringLayout(count, plan.nodes.right, plan.nodes.bottom);
      return layout.rows ? [] : { name: sides.join(' | '), layout };
    });
  });
}

const STAGES = Object.entries({ ...SIZES, lowPhone: [378, 372], embed: [768, 313], inset: [373, 510] });

test.each(STAGES)('on a %s, every node has room for a note and a client', (_, size) => {
  expect(layoutsAt(size).flatMap(({ name, layout }) => (hasRoomForLabels(layout) ? [] : name))).toEqual([]);
});

test.each(STAGES)('on a %s, no place overlaps another, a node or a badge, or leaves its band', (_, size) => {
  for (const { name, layout } of layoutsAt(size)) {
    const slots = nodePlaces(layout).flatMap(({ note, client, secondRequest }, i) =>
      [...note, client, secondRequest].filter(Boolean).map((slot) => ({ ...slot, node: i + 1 })),
    );
    const ids = range(1, layout.places.length);
    const faults = slots.flatMap((slot, position) => {
      const area = areaOf(slot);
      const { box } = layout.bands.find(({ nodes }) => nodes.includes(slot.node));
      const isOutside = slot.left < box.left || slot.right > box.right || slot.top < box.top || slot.bottom > box.bottom;
      return [
        ...(isOutside ? ['leaves its band'] : []),
        ...ids.filter((id) => distanceTo(area, placeOf(layout, id)) < layout.radius).map((id) => `is on node ${id}`),
        ...ids.filter((id) => intersect(area, badgeArea(layout, id))).map((id) => `is on badge ${id}`),
        ...slots.slice(0, position).flatMap((other) => (intersect(area, areaOf(other)) ? `is on a place of node ${other.node}` : [])),
      ].map((fault) => `a place of node ${slot.node} ${fault}`);
    });
    expect(faults, name).toEqual([]);
  }
});

test('on a laptop, a note stands on the outer side of its node, and the client beside it', () => {
  const layout = ringLayout(5, 663, 510);
  const sides = nodePlaces(layout).map(({ note, client }, i) => {
    const { x, y } = layout.places[i];
    return `${note[0].bottom < y ? 'above' : 'below'}, ${client.right < x ? 'left' : 'right'}`;
  });
  expect(sides).toEqual(['above, right', 'above, right', 'below, right', 'below, left', 'above, left']);
});
