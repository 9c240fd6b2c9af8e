import { expect, test } from 'vitest';
import { PRESETS, presetScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { extendInsides, type Insides, substepsIn } from './index.ts';
import { stopName, WRITE_STEPS, type WritePath, writePathOf } from './write-path.ts';

interface Played {
  readonly insides: Insides;
  readonly frameAt: (number: number) => Frame;
  readonly paths: readonly WritePath[];
}

function pathsIn(id: string): Played {
  const scenario = presetScenario(id, undefined, WITH_PROGRAMS) as Scenario;
  const { frames, last } = playedOnce(scenario, (scenario.acts.at(-1)?.after ?? 0) + 200);
  const frameAt = (number: number) => frames[number] as Frame;
  const insides = extendInsides(undefined, scenario.cluster, frameAt, last.number);
  return { insides, frameAt, paths: last.calls.flatMap(({ call, askedIn }) => writePathOf(insides, frameAt, askedIn, call) ?? []) };
}

test('a write goes through 13 steps on three nodes: the leader, the follower that makes the majority, the leader', () => {
  const { insides, frameAt, paths } = pathsIn('inside-write');
  expect(paths).toHaveLength(1);
  const { stops = [], isComplete } = paths[0] ?? {};
  expect(isComplete).toBe(true);
  expect([...new Set(stops.map(({ number }) => number))]).toEqual(Array.from({ length: WRITE_STEPS }, (_, i) => i + 1));
  const told = stops.map(
    ({ frame, node, at, number }) => `${number} ${node} ${substepsIn(insides, frameAt(frame - 1), frameAt(frame))[at]?.kind}`,
  );
  expect(told).toMatchInlineSnapshot(`
    [
      "1 3 ask",
      "2 3 propose",
      "3 3 append",
      "4 3 ready",
      "5 3 send",
      "5 3 write",
      "5 3 flush",
      "5 3 flushed",
      "5 3 advance",
      "6 1 arrive",
      "7 1 append",
      "8 1 ready",
      "9 1 write",
      "9 1 flush",
      "9 1 flushed",
      "9 1 send",
      "10 3 arrive",
      "11 3 commit",
      "12 3 send",
      "13 3 apply",
      "13 3 answer",
      "13 1 commit",
      "13 1 apply",
    ]
  `);
});

test('every stop of a write has a name of its own', () => {
  const [path] = pathsIn('inside-write').paths;
  expect(path.stops.map((stop) => stopName(path, stop)).join(' ')).toBe(
    '1 2 3 4 5a 5b 5c 5d 5e 6 7 8 9a 9b 9c 9d 10 11 12 13a 13b 13c 13d',
  );
});

test('in every preset a write path goes forward in time, and its steps do not go back', () => {
  const all = PRESETS.flatMap(({ id }) => pathsIn(id).paths.map((path) => ({ id, ...path })));
  expect(all.length).toBeGreaterThan(50);
  for (const { id, call, stops, isComplete } of all) {
    const order = stops.map(({ frame, at, number }) => [number, frame, at] as const);
    expect(order, `${id} ${call}`).toEqual(order.toSorted((a, b) => a[1] - b[1] || a[2] - b[2]));
    if (isComplete)
      expect(
        stops.map(({ number }) => number),
        `${id} ${call}`,
      ).toEqual(stops.map(({ number }) => number).sort((a, b) => a - b));
  }
});
