import { expect, test } from 'vitest';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, findingText, timelineDrawing } from '../view/index.ts';
import { example } from './examples.testkit.ts';
import { durationRangeOf } from './precision.ts';

const { en } = LOGS_WORDS;

test('an election that is logged in whole seconds gives a range, in the finding, the events and the timeline', async () => {
  // The connections fail at 15:23:01.52, and the election's line says 15:23:02.
  const { report, events, steps } = await example('leader-killed');
  expect(findingText(en, report.findings[0], clockOf(report)).says).toContain('became leader after 0.5–1.5 s.');
  expect(events).toContain('No leader for 0.5–1.5 s.');
  const { durationRange } = timelineDrawing(report, 1_000).leading.find(({ is }) => is === 'none');
  expect((durationRange.most - durationRange.least) / 1e6).toBeCloseTo(1);
  expect(steps).toContain('15:22:50.115 m1 started.');
  expect(steps).toContain('15:22:53 m1 starts an election.');
});

test('exact lines give exact times', async () => {
  const { events, steps } = await example('leader-in-minority');
  expect(events).toContain('No leader for 2.4 s.');
  expect(steps.filter((step) => !/^[\d:]+\.\d{3} /.test(step))).toEqual([]);
});

test.each([
  ['the start', [5e6, 1e6], [7e6, 1], { least: 1e6, most: 2e6 }],
  ['both ends', [5e6, 1e6], [7e6, 1e6], { least: 1e6, most: 3e6 }],
  ['both ends, in one second', [5e6, 1e6], [5e6, 1e6], { least: 0, most: 1e6 }],
  ['neither end', [5e6, 1e3], [7e6, 1e3], undefined],
])('the range of a duration with whole seconds at %s', (_name, start, end, expected) => {
  const facts = [start, end].map(([at, precision]) => ({ at, precision }));
  expect(durationRangeOf({ members: { all: [{ facts }] } }, start[0], end[0])).toEqual(expected);
});
