import { expect, test } from 'vitest';
import { Random } from '#raft';
import { sentBy } from '../analysis/frames.ts';
import { Cost } from '../cost.ts';
import { LocalRun } from '../local-run.ts';
import { DEFAULT_SETUP, LIMITS } from '../setup.ts';
import { FlightList, storedFlights } from './flight-list.ts';
import { Flights } from './flights.ts';

const arrayOf = (stored) => (stored instanceof FlightList ? stored.toArray() : stored);

test.each([1, 2, 3])('every shared list keeps the flights that a plain array had at that time (seed %i)', (seed) => {
  const random = new Random(seed);
  const flights = new Flights(new Cost());
  const shared = [];
  let model = [];
  let lastId = 0;
  for (let now = 0; now < 6_000; now++) {
    // The list first grows far beyond one chunk, and then drains.
    const adds = random.below(100) < (now < 2_000 ? 70 : 10);
    const chosen = model[random.below(model.length || 1)];
    if (adds || chosen === undefined) {
      model = [...model, { id: ++lastId, status: 'flying', due: now, message: { entries: [] } }];
      flights.add(model.at(-1));
    } else if (random.below(2) === 0) {
      model = model.filter((flight) => flight !== chosen);
      flights.remove(chosen.id);
    } else if (chosen.status !== 'lost') {
      const changed = { ...chosen, status: random.below(2) === 0 ? 'lost' : 'held', due: now + random.below(50) };
      model = model.map((flight) => (flight === chosen ? changed : flight));
      flights.replace(changed);
    }
    model = model.filter(({ status, due }) => status !== 'lost' || due > now);
    flights.removeFaded(now);
    if (random.below(10) === 0) shared.push([flights.share(), model]);
    if (chosen !== undefined) expect(flights.find(chosen.id)).toBe(model.find(({ id }) => id === chosen.id));
  }
  expect(Math.max(...shared.map(([list]) => list.length))).toBeGreaterThan(600);
  expect(shared.at(-1)[0].length).toBeLessThan(100);
  const isSame = ([list, expected]) => list.length === expected.length && arrayOf(list).every((flight, i) => flight === expected[i]);
  expect(shared.filter((pair) => !isSame(pair))).toEqual([]);
});

test.each([
  ['a plain cluster', {}, undefined],
  ['raftexample', { raftexample: true }, { type: 'request', node: 1, op: { type: 'get', key: 'x' } }],
  ['steady writes', {}, { type: 'write-every', micros: 100_000 }],
  ['manual mode', {}, { type: 'manual', on: true }],
  ['regions with placement', { epochs: true, placement: true, regions: [{ from: 'a', on: [1, 2, 3, 4, 5] }] }, undefined],
])('the frames of %s share a long list, and still read like plain data', (_name, options, command) => {
  const run = new LocalRun({ ...DEFAULT_SETUP, latency: LIMITS.micros, ...options }, 1);
  while (run.head.flights.length < 400) run.step();
  const frame = command === undefined ? run.step() : run.act(command);
  expect(storedFlights(frame)).toBeInstanceOf(FlightList);
  expect(frame.flights).toBe(frame.flights);
  for (const each of run.frames) expect(sentBy(each)).toEqual(each.flights.filter(({ sentIn }) => sentIn === each.number));
  expect(structuredClone(frame).flights).toEqual(frame.flights);
});
