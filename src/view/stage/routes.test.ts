import { expect, test } from 'vitest';
import { placeOf } from './layout.ts';
import { contentAt, SIZES } from './plan/plan.testkit.ts';
import { planStage } from './plan/plan-stage.ts';
import { wallRoute } from './routes.ts';
import { wallBetween } from './walls.ts';

test('labels on a wall stand in the order of their receivers', () => {
  const { layout } = planStage(contentAt(SIZES.laptop, [[1], [2, 3]]));
  const labelX = (receiver) => {
    const { slots } = wallRoute(layout, 1, receiver, wallBetween(layout, 1, receiver));
    return slots('addressed', { width: 60, height: 24 })[0].x;
  };
  const [left, right] = [2, 3].sort((a, b) => placeOf(layout, a).x - placeOf(layout, b).x);
  expect(labelX(left)).toBeLessThan(labelX(right));
});
