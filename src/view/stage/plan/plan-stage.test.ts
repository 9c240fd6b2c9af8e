import { expect, test } from 'vitest';
import { range } from '../stages.testkit.ts';
import { contentAt, SIZES } from './plan.testkit.ts';
import { planStage } from './plan-stage.ts';

const formOf = (content) => (planStage(content).layout?.rows === undefined ? 'ring' : 'rows');

test.each([
  ['nine nodes on a laptop', SIZES.laptop, 9, 'ring'],
  ['five nodes on a phone', SIZES.phone, 5, 'ring'],
  ['five nodes on a phone, under a note', [378, 376], 5, 'ring'],
  ['nine nodes on a phone', SIZES.phone, 9, 'rows'],
  ['five nodes on either projector', SIZES.narrowProjector, 5, 'ring'],
  ['seven nodes on a wide projector', SIZES.wideProjector, 7, 'ring'],
  ['five nodes in an embed of 800 by 480', [768, 270], 5, 'ring'],
  ['ten nodes on a phone', SIZES.phone, 10, 'ring'],
])('%s', (_, size, count, form) => {
  expect(formOf(contentAt(size, [range(1, count)]))).toBe(form);
});

test('a comparison and an inset give up their rings before their logs', () => {
  expect(formOf({ ...contentAt([670, 440], [range(1, 3)]), leastLogsWidth: 460 })).toBe('rows');
  expect(formOf({ ...contentAt([380, 510], [range(1, 5)]), place: 'side', leastLogsWidth: 460 })).toBe('rows');
});

test.each(Object.entries(SIZES))('on a %s, the form is the same for any two sides, fewer members, a panel and the divider', (_, size) => {
  for (const count of range(3, 9)) {
    const ids = range(1, count);
    const whole = contentAt(size, [ids]);
    const others = [
      ...ids.slice(1).map((id) => ({ sides: [ids.slice(0, id - 1), ids.slice(id - 1)] })),
      ...[{ sides: [ids.slice(0, 3)] }, { hasPanel: true }, { chosenShare: 30 }, { hasStatus: true }],
    ];
    expect(new Set(others.map((other) => formOf({ ...whole, ...other }))), `${count} nodes`).toEqual(new Set([formOf(whole)]));
  }
});

test('opening a panel or the count of writes moves no node of a partition', () => {
  const divided = contentAt(SIZES.laptop, [
    [1, 4],
    [2, 3, 5],
  ]);
  const { places } = planStage(divided).layout;
  expect(planStage({ ...divided, hasPanel: true }).layout.places).toEqual(places);
  expect(planStage({ ...divided, hasStatus: true }).layout.places).toEqual(places);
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
