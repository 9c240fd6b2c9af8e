import { expect, test } from 'vitest';
import { help, MAX_EVENTS_PER_STEP, type ScheduleOutcome, type SearchProgress, search } from './search.ts';

test('a search stops to be asked after a bounded number of events, whatever it is doing', () => {
  const steps: SearchProgress[] = [];
  const work = search({ brokenRules: ['M08'], seed: 1, events: 100_000 });
  for (;;) {
    const { done, value } = work.next();
    if (done) {
      // A smaller run that is tried has no more events than the bound, and neither has what was found.
      expect(value?.minimised?.frame).toBeLessThanOrEqual(MAX_EVENTS_PER_STEP);
      break;
    }
    steps.push(value);
  }
  const phases = new Set(steps.map(({ phase }) => phase));
  expect(phases).toEqual(new Set(['searching', 'minimising']));
  const more = steps.map(({ events }, i) => events - (steps[i - 1]?.events ?? 0));
  expect(Math.max(...more)).toBeLessThanOrEqual(MAX_EVENTS_PER_STEP);
  expect(Math.max(...more)).toBeGreaterThan(200);
});

test('the longest run that chaos draws is no longer than one step', () => {
  const work = search({ brokenRules: [], seed: 5_000, events: 30_000 });
  let events = 0;
  for (let next = work.next(); !next.done; next = work.next()) {
    expect(next.value.events - events).toBeLessThanOrEqual(MAX_EVENTS_PER_STEP);
    events = next.value.events;
  }
  expect(events).toBeGreaterThan(20_000);
});

test('a search that is helped finds the same run after the same events, however late the help comes', () => {
  const options = { brokenRules: ['M33'], seed: 3, events: 200_000, small: false } as const;
  const all = (of: number, late: number) => {
    const known = new Map<number, ScheduleOutcome>();
    const helpers = Array.from({ length: of - 1 }, (_, i) => help(options, i + 2, of));
    const work = search(options, { of, known });
    for (let turn = 0; ; turn++) {
      const { done, value } = work.next();
      if (done) return value;
      if (turn % late > 0) continue;
      for (const helper of helpers) {
        const { value: made } = helper.next();
        if (made) known.set(made.number, made);
      }
    }
  };
  const alone = all(1, 1);
  expect(alone?.schedules).toBeGreaterThan(3);
  for (const [of, late] of [
    [2, 1],
    [4, 1],
    [3, 7],
    [2, 1_000_000],
  ] as const) {
    expect(all(of, late)).toEqual(alone);
  }
});
