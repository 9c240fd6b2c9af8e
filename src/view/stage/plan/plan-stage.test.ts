import { expect, test } from 'vitest';
import { rowPlaces } from '../places/row-places.ts';
import { range } from '../stages.testkit.ts';
import { contentAt, SIZES } from './plan.testkit.ts';
import { planStage } from './plan-stage.ts';

const formOf = (content) => (planStage(content).layout?.rows === undefined ? 'ring' : 'rows');

test.each([
  ['nine nodes on a laptop', SIZES.laptop, 9, 'ring'],
  ['five nodes on a phone', SIZES.phone, 5, 'ring'],
  ['five nodes on a phone, under a note', [378, 376], 5, 'ring'],
  ['seven nodes on a phone', SIZES.phone, 7, 'ring'],
  ['nine nodes on a phone', SIZES.phone, 9, 'rows'],
  ['five nodes on either projector', SIZES.narrowProjector, 5, 'ring'],
  ['seven nodes on a wide projector', SIZES.wideProjector, 7, 'ring'],
  ['five nodes in an embed of 800 by 480', [768, 270], 5, 'ring'],
  ['ten nodes on a phone', SIZES.phone, 10, 'ring'],
])('%s', (_, size, count, form) => {
  expect(formOf(contentAt(size, [range(1, count)]))).toBe(form);
});

test('a comparison gives up its rings before its logs', () => {
  expect(formOf({ ...contentAt([670, 440], [range(1, 3)]), leastLogsWidth: 460 })).toBe('rows');
});

test('beside another view, a ring stands above the logs', () => {
  const { layout, nodes, logs } = planStage({ ...contentAt([380, 510], [range(1, 5)]), place: 'side' });
  expect(layout?.rows).toBeUndefined();
  expect(logs.top).toBe(nodes.bottom);
});

test.each(Object.entries(SIZES))('on a %s, fewer members, a panel and the divider do not change the form', (_, size) => {
  for (const count of range(3, 9)) {
    const ids = range(1, count);
    const whole = contentAt(size, [ids]);
    expect(formOf({ ...whole, sides: [ids.slice(0, 3)] }), `${count} nodes`).toBe(formOf(whole));
    for (const sides of [[ids], ...ids.slice(1).map((id) => [ids.slice(0, id - 1), ids.slice(id - 1)])]) {
      const forms = [{}, { hasPanel: true }, { chosenShare: 30 }].map((other) => formOf({ ...whole, sides, ...other }));
      expect(new Set(forms).size, sides.join(' | ')).toBe(1);
    }
  }
});

test.each(Object.entries(SIZES))('on a %s, three and two nodes have a ring each', (_, size) => {
  expect(formOf(contentAt(size, [range(1, 3), range(4, 5)]))).toBe('ring');
});

test('on a laptop, a panel is a column of the whole height, and the logs keep theirs', () => {
  const [width, height] = SIZES.laptop;
  const { panel, logs, nodes } = planStage({ ...contentAt(SIZES.laptop, [range(1, 5)]), hasPanel: true });
  expect(panel).toMatchObject({ top: 0, bottom: height, right: width });
  expect(logs).toMatchObject({ top: 0, bottom: height, left: nodes.right });
  expect(logs.right).toBeLessThan(panel.left);
});

test('without logs, the tally has a line under the ring', () => {
  const { tally, nodes } = planStage({ ...contentAt(SIZES.laptop, [range(1, 5)]), hasLogs: false });
  expect(tally).toMatchObject({ top: nodes.bottom, bottom: SIZES.laptop[1] });
});

test('in a story, the place of a badge ends before the logs', () => {
  const knownLogs = { entriesWidth: 63, logsWidth: 109 };
  const { layout, logs } = planStage({ ...contentAt([370, 260], [range(1, 3)]), prefersRows: true, knownLogs });
  expect(rowPlaces(layout, layout.rows, undefined, false).badge(1).right).toBeLessThan(logs.left);
});

test('rows that do not fit make the stage scroll, and keep their heads apart', () => {
  const { height, layout } = planStage(
    contentAt(
      [378, 200],
      range(1, 9).map((id) => [id]),
    ),
  );
  expect(height).toBeGreaterThan(200);
  expect(layout.rows.height).toBeGreaterThanOrEqual(22);
});

test('two nodes keep their left and right in a band of their own', () => {
  const { places } = planStage(
    contentAt(SIZES.laptop, [
      [1, 2, 5],
      [3, 4],
    ]),
  ).layout;
  expect(places[3].x).toBeLessThan(places[2].x);
});

test.each(Object.entries(SIZES))('nine nodes in three sides fit a %s without scrolling', (_, size) => {
  expect(planStage(contentAt(size, [range(1, 3), range(4, 6), range(7, 9)])).height).toBe(size[1]);
});

const COMPARED = { ...contentAt([670, 300], [range(1, 5)]), ringShare: 40, leastLogsWidth: 460 };
const PHONE_LESSON = contentAt([378, 290], [range(1, 5)]);

test.each(Object.entries(SIZES))('on a %s, a run with a partial network has the same plan while a node is cut off', (_, size) => {
  const whole = { ...contentAt(size, [range(1, 5)]), subject: 'both' };
  expect(planStage({ ...whole, sides: [[1, 2, 4, 5], [3]] })).toEqual(planStage(whole));
  expect(planStage(whole)).toMatchObject({ layout: undefined, walls: [] });
});

test('beside a partial network, the logs keep their share where the ring has room', () => {
  const content = contentAt(SIZES.laptop, [range(1, 5)]);
  expect(planStage({ ...content, subject: 'network' })).toEqual(planStage(content));
});

test('in a comparison, a partial network gets a ring, and the logs keep at least 160 pixels', () => {
  expect(formOf(COMPARED)).toBe('rows');
  const { layout, logs } = planStage({ ...COMPARED, subject: 'both' });
  expect(layout).toBeUndefined();
  expect(logs.right - logs.left).toBeGreaterThanOrEqual(160);
});

test('on a low stage, a partial network displaces the logs only if they have nothing to show', () => {
  expect(planStage({ ...PHONE_LESSON, subject: 'network' })).toMatchObject({ layout: undefined, logs: undefined });
  expect(planStage({ ...PHONE_LESSON, subject: 'both' }).logs).toBeDefined();
});

test('a rule’s story keeps its rows, and so does a stage without room for any ring', () => {
  expect(formOf({ ...contentAt(SIZES.laptop, [range(1, 5)]), subject: 'network', prefersRows: true })).toBe('rows');
  expect(formOf({ ...contentAt([378, 150], [range(1, 5)]), subject: 'network' })).toBe('rows');
});
