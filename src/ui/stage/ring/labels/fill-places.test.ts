import { expect, test } from 'vitest';
import { presetScenario } from '#scenario';
import { settledRun } from '#testkit/sim/run';
import { contentAt, SIZES } from '#testkit/view/stage/plan/plan';
import { collisions, layoutFor, range, STAGES } from '#testkit/view/stage/stages';
import { causeArrow, crosses, nodeSpace, placeOf, planStage } from '#view/stage';
import { EN } from '#view/text';
import { fillPlaces } from './fill-places.ts';

const [NODE] = settledRun({ voters: 3 }).world.head.nodes;
const WORDING = { text: EN, setup: presetScenario('calm-election').cluster, few: true };
const REQUEST = { node: 1, state: 'waiting', words: { requests: ['put x=1'], results: ['waiting'], further: 0 } };

/** Node 1 leads, has a request, and receives a reply from `sender`. */
function fill(layout, sender, ofLeader = {}) {
  const models = range(1, layout.places.length).map((id) => ({
    node: { ...NODE, id, term: 2 },
    role: id === 1 ? 'leader' : 'follower',
    ...(id === 1 && ofLeader),
  }));
  const arrow = causeArrow(layout, { type: 'MsgAppResp', from: sender, to: 1 }).line;
  const cause = { type: 'words', tone: 'message', node: sender, wordings: ['has entry 2', 'has 2'] };
  const content = { models, wording: WORDING, requests: [REQUEST], cause, hasTerms: true, timerWidthOf: () => undefined };
  return { ...fillPlaces(layout, { space: nodeSpace(layout), arrow }, content), arrow };
}

const rowsOf = (count, size) => planStage({ ...contentAt(size, [range(1, count)]), prefersRows: true }).layout;
const ringOf = (count, size = [663, 510]) => layoutFor([range(1, count)], ...size);

test.each([
  ['a ring of nine', ringOf(9)],
  ['a ring of ten', ringOf(10)],
  ['a ring of fifteen', ringOf(15)],
  ['a divided ring', layoutFor([range(1, 7), range(8, 12)], 750, 510)],
  ['a large cluster', ringOf(50)],
  ['rows', rowsOf(5, SIZES.phone)],
])('in %s, a step has the same badge, note and client', (_, layout) => {
  const { nodes, clients } = fill(layout, 3);
  expect(nodes[0].badge.text).toBe('leader');
  expect(nodes[2].note).toMatchObject([{ tone: 'message', lines: ['has entry 2'] }]);
  expect(clients[0].place.lines.map(({ text }) => text)).toEqual(['put x=1', 'waiting']);
});

test.each(STAGES)('among many nodes on a stage of %i by %i, no label covers a node, another label or the amber arrow', (...size) => {
  for (const count of [10, 15, 25, 50]) {
    const layout = ringOf(count, size);
    for (const sender of range(2, count)) {
      const { nodes, clients, arrow } = fill(layout, sender);
      const [name] = nodes[sender - 1].note;
      const { x, y } = placeOf(layout, sender);
      const areas = [{ ...name, x: x + name.x, y: y + name.y }, clients[0].place];
      expect(collisions(layout, areas), `${sender} of ${count}`).toEqual([]);
      expect(areas.filter((area) => crosses(area, arrow))).toEqual([]);
    }
  }
});

test('a head that is too small for its term has it in its badge', () => {
  const { nodes } = fill(rowsOf(9, SIZES.phone), 3, { role: 'candidate' });
  expect(nodes.slice(0, 2).map(({ badge }) => badge.text)).toEqual(['candidate t2', 'follower t2']);
});

test('in the narrowest rows, a stale leader keeps its role, and long news stays whole', () => {
  const notes = [{ words: () => 'not a member', isProminent: true }];
  const [leader] = fill(rowsOf(5, SIZES.phone), 3, { standing: 'stale', notes }).nodes;
  expect([leader.badge.text, leader.note[0].lines.join(' ')]).toEqual(['stale leader', 'not a member']);
});
