import { expect, test } from 'vitest';
import { marksOf } from './mark.ts';
import { isOldResponse } from './news.ts';
import { stepAt } from './step.ts';
import { Demonstration } from './stories.testkit.ts';

test('a response is shown at its stop, and is gone during the next election', () => {
  const shown = new Demonstration({}, 1);
  const requests = () => {
    const { marks, newsFrom } = stepAt(shown.run, shown.frame.number);
    return marksOf(marks, 'request').flatMap((mark) => (isOldResponse(mark, newsFrom(), shown.frame) ? [] : mark.state));
  };
  shown.pressUntil(() => shown.leader !== 0);
  shown.settle();
  shown.write('7');
  expect(requests()).toEqual(['waiting']);
  shown.pressUntil(({ calls }) => calls[0].status !== 'pending');
  expect(requests()).toEqual(['done']);
  shown.settle();
  shown.act({ type: 'crash', node: shown.leader });
  shown.pressUntil(({ nodes }) => nodes.some(({ term }) => term === 2));
  expect(requests()).toEqual([]);
});

test('a response leaves when its node crashes, even if the step sums up the time since the request', () => {
  const response = { shape: 'request', node: 1, state: 'done', arrow: undefined, call: { endedAt: 500 } };
  expect(['up', 'down'].map((health) => isOldResponse(response, 100, { nodes: [{ id: 1, health }] }))).toEqual([false, true]);
});
