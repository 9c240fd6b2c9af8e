/** What automatic compaction compacts, and when. */
import { expect, test } from 'vitest';
import { Compactor } from './compactor.ts';
import type { ServerConfig } from './config.ts';

const HOUR = 3_600_000;

/** Hours (or minutes) and revisions of all compactions in `hours`; the store grows by a revision a minute. */
function compactions(settings: ServerConfig['autoCompaction'], hours: number, unit: number): readonly (readonly [number, number])[] {
  const compactor = new Compactor(settings, 0);
  const found: (readonly [number, number])[] = [];
  compactor.due(0, 1, true);
  for (let minute = 1; minute <= hours * 60; minute++) {
    const revision = compactor.due(minute * 60_000, minute, true);
    if (revision > 0) found.push([(minute * 60_000) / unit, revision]);
  }
  return found;
}

test('with a retention of one hour the revisions of the last hour stay', () => {
  expect(compactions({ mode: 'periodic', retention: HOUR }, 4, HOUR)).toEqual([
    [1, 1],
    [2, 54],
    [3, 114],
    [4, 174],
  ]);
});

test('with a retention of twelve hours it compacts every hour, from the twelfth on', () => {
  expect(compactions({ mode: 'periodic', retention: 12 * HOUR }, 15, HOUR)).toEqual([
    [12, 1],
    [13, 54],
    [14, 114],
    [15, 174],
  ]);
});

test('by revisions it looks every five minutes', () => {
  expect(compactions({ mode: 'revision', retention: 10 }, 0.5, 60_000)).toEqual([
    [15, 5],
    [20, 10],
    [25, 15],
    [30, 20],
  ]);
});

test('who does not lead compacts nothing, and retention 0 is off', () => {
  const follower = new Compactor({ mode: 'revision', retention: 10 }, 0);
  expect([1, 2, 3].map((hour) => follower.due(hour * HOUR, hour * 60, false))).toEqual([0, 0, 0]);
  expect(compactions({ mode: 'periodic', retention: 0 }, 3, HOUR)).toEqual([]);
});
