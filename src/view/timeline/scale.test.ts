import { expect, test, vi } from 'vitest';
import { SettlingRun } from '../narrator/range/outcome.testkit.ts';
import { randomRun } from '../summary/random-run.testkit.ts';
import { timelineScale } from './scale.ts';

const upTo = (last) => Array.from({ length: last + 1 }, (_, frame) => frame);
const eventsWhere = (isKey) => ({ at: vi.fn((frame) => (isKey(frame) ? {} : undefined)) });

test.each([{}, { algorithm: 'paper' }])('a long pause takes little of the line (%o)', (options) => {
  const settling = new SettlingRun(options, 1).wait(500_000);
  const start = settling.world.head.number;
  const end = settling.wait(10_000_000).world.head.number;
  const { run, world } = settling.write('7').wait(100_000);
  const { positionOf } = timelineScale(run.keyEvents(), world.head.number);
  expect((end - start) / world.head.number).toBeGreaterThan(0.9);
  expect(positionOf(end) - positionOf(start)).toBeLessThan(0.2);
});

test.each(upTo(10))('in random run %i, every step has a position of its own', (seed) => {
  const { run, world } = randomRun(seed);
  const frames = upTo(world.head.number);
  const { positionOf, frameAt } = timelineScale(run.keyEvents(), world.head.number);
  expect(frames.map(positionOf).map(frameAt)).toEqual(frames);
  expect([-0.1, 1.1].map(frameAt)).toEqual([0, world.head.number]);
});

test('while a run grows, the handle never moves back, and the scale ends up like that of the run’s link', () => {
  const isKey = (frame) => frame % 500 < 10;
  const events = eventsWhere(isKey);
  const frames = upTo(2_000);
  const handle = frames.map((head) => timelineScale(events, head).positionOf(head));
  expect(handle).toEqual(handle.toSorted((a, b) => a - b));
  expect(frames.map(timelineScale(events, 2_000).positionOf)).toEqual(frames.map(timelineScale(eventsWhere(isKey), 2_000).positionOf));
});

test('a step of a long idle run reads one event and moves nothing, and the end of the line leads to it', () => {
  const events = eventsWhere((frame) => frame < 50);
  const scale = timelineScale(events, 10_000);
  events.at.mockClear();
  expect(timelineScale(events, 10_001)).toBe(scale);
  expect(events.at).toHaveBeenCalledTimes(1);
  expect(scale.frameAt(1)).toBe(10_001);
});
