import { expect, test } from 'vitest';
import { placeOf } from '../layout.ts';
import { contentAt, SIZES } from '../plan/plan.testkit.ts';
import { planStage } from '../plan/plan-stage.ts';
import { ringLayout } from '../ring.ts';
import { distanceTo } from '../space.ts';
import { intersect, range } from '../stages.testkit.ts';
import { badgeArea } from './badge.ts';
import { hasPlainLabels, hasRoomForLabels, nodePlaces } from './node-places.ts';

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

/** A phone's stage in a run with notes and in one without, each with the usual logs and with large ones. */
const PHONES = [430, 448].flatMap((height) => [56, 46].map((ringShare) => [height, ringShare]));

function phoneLayout(height, ringShare, sides) {
  const plan = planStage({ ...contentAt([378, height], sides), ringShare });
  return plan.layout ?? ringLayout(sides.flat().length, plan.nodes.right, plan.nodes.bottom);
}

test.each(PHONES)('on a phone of %i pixels with a share of %i, up to five nodes keep rings with plain labels', (height, ringShare) => {
  for (const name of ['123', '1234', '12345', '1|23', '12|345', '145|23', '1|2345', '1345|2']) {
    const layout = phoneLayout(
      height,
      ringShare,
      name.split('|').map((side) => [...side].map(Number)),
    );
    expect(layout.rows, name).toBeUndefined();
    expect(hasPlainLabels(layout), name).toBe(true);
  }
});

test('in a low ring, the note of node 3 does not hang under the badge of node 2', () => {
  const layout = ringLayout(5, 378, 232);
  expect(nodePlaces(layout)[2].note[0].top - badgeArea(layout, 2).y).toBeGreaterThan(25);
});

test('a ring of three uses the width of a phone', () => {
  const { places } = phoneLayout(430, 56, [range(1, 3)]);
  expect(places[1].x - places[2].x).toBeGreaterThan(260);
});

test('nine nodes keep their ring in a low laptop window', () => {
  expect(planStage(contentAt([1334, 392], [range(1, 9)])).layout).toBeUndefined();
});
