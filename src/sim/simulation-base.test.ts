/** The simulation of a region subclasses `Simulation` and passes its fourth argument. */
import { expect, test } from 'vitest';
import { LocalHost } from '#node';
import { DEFAULT_SETUP, type Frame, Simulation } from '#sim';

function play(simulation: Simulation, events: number): Frame {
  const hosts = simulation.origin.nodes.map(({ id }) => new LocalHost(simulation.configOf(id)));
  let frame = simulation.origin;
  for (let count = 0; count < events; count++) {
    if (count === 50) simulation.act({ type: 'request', node: 1, op: { type: 'put', key: 'x', value: '1' } });
    const event = simulation.next();
    frame = simulation.settle(event, event.input && hosts[event.node - 1].handle(event.input));
  }
  return frame;
}

test.each(['isMember', 'queuedEvent'])('the loop calls an override of %s', (name) => {
  let calls = 0;
  class Counting extends Simulation {
    [name](...parameters) {
      calls += 1;
      return super[name](...parameters);
    }
  }
  expect(play(new Counting(DEFAULT_SETUP, 1), 100).hash).toBe(play(new Simulation(DEFAULT_SETUP, 1), 100).hash);
  expect(calls).toBeGreaterThan(0);
});

test('the protected fields lead to the live state', () => {
  const simulation = new Simulation(DEFAULT_SETUP, 7);
  const frame = play(simulation, 52);
  expect([simulation.setup, simulation.seed]).toEqual([DEFAULT_SETUP, 7]);
  expect(simulation.frame).toBe(frame);
  expect(simulation.network.share()).toBe(frame.flights);
  expect(simulation.calls.shown).toBe(frame.calls);
  expect(simulation.agenda.peek()).toBe(simulation.queue.peek());
});

test('the fourth argument numbers the frames and bundles the messages', () => {
  const shared = { head: () => 41, disk: () => undefined, pipes: { bundle: (_link, _message, _now, fate) => ({ id: 9, ...fate }) } };
  const { number, flights } = play(new Simulation(DEFAULT_SETUP, 1, {}, shared), 51);
  expect(number).toBe(42);
  expect(new Set(flights.map(({ bundle }) => bundle))).toEqual(new Set([9]));
});
