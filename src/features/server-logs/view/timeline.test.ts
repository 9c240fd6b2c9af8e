import { expect, test } from 'vitest';
import type { Report } from '../core/index.ts';
import { timelineDrawing } from './timeline.ts';

const HOUR = 3_600_000_000;
const SECOND = 1_000_000;

/** A day without an event, and half a second without a leader. */
const REPORT: Report = {
  files: ['m1.log'],
  lines: 1,
  accounts: [],
  skipped: [],
  groups: [],
  from: 0,
  to: 24 * HOUR,
  hasZone: true,
  isLab: false,
  members: [{ label: 'm1', ids: [], isMissing: false, ahead: 0, spans: [{ from: 0, to: 24 * HOUR, is: 'follower' }] }],
  findings: [],
  partitions: [],
  leading: [
    { from: 0, to: 12 * HOUR, leader: 'm1' },
    { from: 12 * HOUR, to: 12 * HOUR + SECOND / 2, leader: undefined },
    { from: 12 * HOUR + SECOND / 2, to: 24 * HOUR, leader: 'm2' },
  ],
  events: [],
  replay: undefined,
};

test.each([300, 1_000])('half a second without a leader can be seen in a day, on %i pixels', (width) => {
  const { leading, lanes, ticks } = timelineDrawing(REPORT, width);
  expect(leading.map(({ is }) => is)).toEqual(['leader', 'none', 'leader']);
  expect(leading[1]?.width).toBeGreaterThanOrEqual(10);
  const bars = [...leading, ...lanes.flatMap(({ bars }) => bars)];
  expect(bars.every((bar) => bar.x >= 0 && bar.x + bar.width <= width + 0.01)).toBe(true);
  expect(ticks.every(({ x }, i) => x - (ticks[i - 1]?.x ?? Number.NEGATIVE_INFINITY) >= 60)).toBe(true);
});

test('thousands of changes are drawn as what can be seen', () => {
  const spans = Array.from({ length: 20_000 }, (_, i) => {
    return { from: i * SECOND, to: (i + 1) * SECOND, is: i % 2 === 0 ? ('candidate' as const) : ('follower' as const) };
  });
  const { lanes } = timelineDrawing(
    { ...REPORT, to: 20_000 * SECOND, members: [{ label: 'm1', ids: [], isMissing: false, ahead: 0, spans }] },
    500,
  );
  expect(lanes[0]?.bars.length).toBeLessThanOrEqual(750);
});
