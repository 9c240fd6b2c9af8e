import { expect, test } from 'vitest';
import { placeOf } from './layout.ts';
import { nodeSpace } from './node-labels.ts';
import { contentAt } from './plan/plan.testkit.ts';
import { planStage } from './plan/plan-stage.ts';
import { requestSize, requestWordings } from './request-wordings.ts';
import { placeRequests } from './requests.ts';
import { TRUNK } from './row-labels.ts';
import { range } from './stages.testkit.ts';

test('a request without its outcome does not end with a colon', () => {
  const lines = ['put x=2:', 'waiting'];
  expect(requestWordings({}, [lines], lines).at(-1).lines).toEqual(['put x=2']);
});

test('a colon that ends the user’s value stays', () => {
  const lines = ['put x=a:', '→ ok'];
  expect(requestWordings({}, [lines], lines).at(-1).lines).toEqual(['put x=a:']);
});

test.each([
  [378, ['put x=2', '→ unknown'], ['put x=2', 'unknown']],
  [378, ['put x=2:', 'waiting'], ['put x=2:', 'waiting']],
  [378, ['put colour=blue', '→ ok'], ['put colou…', '→ ok']],
  [378, ['retry put x=1', '→ ok'], ['retry x=1', '→ ok']],
  [378, ['put x=3 (+2):', 'waiting'], ['x=3 (+2)', 'waiting']],
  [308, ['put x=2', '→ 结果未知'], ['put x=2', '结果未知']],
])('in rows of %i pixels, %j stands in its node’s row, clear of the arrows', (width, lines, shown) => {
  const { layout } = planStage(contentAt([width, 448], [range(1, 9)]));
  const wordings = requestWordings(layout, [lines], lines);
  const [place] = placeRequests(layout, nodeSpace(layout), [{ node: 5, sizes: wordings.map(requestSize) }]);
  expect(place.y).toBe(placeOf(layout, 5).y);
  expect(place.x + place.width / 2).toBeLessThan(layout.rows.headsStart - TRUNK.up);
  expect(wordings[place.wording].lines).toEqual(shown);
});
