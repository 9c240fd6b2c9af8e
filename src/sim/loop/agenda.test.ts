import { expect, test } from 'vitest';
import { message } from '#raft';
import { Network } from '../network/network.ts';
import { DEFAULT_SETUP, nodeConfig } from '../setup.ts';
import { Agenda } from './agenda.ts';
import { Calls } from './calls.ts';
import { EventQueue } from './event-queue.ts';
import { Machine } from './machine.ts';

test('a machine without a process takes only a message that starts one, such as the first of a new region', () => {
  const setup = { ...DEFAULT_SETUP, jitter: 0 };
  const queue = new EventQueue();
  const network = new Network(setup, 1, queue);
  const machines = [new Machine(setup, 1, nodeConfig(setup, 1))];
  const agenda = new Agenda(queue, network, new Calls(0), machines, (_machine, { type }) => type === 'MsgHeartbeat');
  queue.push(0, 1, { type: 'feedback', peer: 2, ok: true });
  network.send(message('MsgApp', { from: 2, to: 1 }), 0, 1);
  network.send(message('MsgHeartbeat', { from: 2, to: 1 }), 0, 1);
  expect(agenda.take()?.due).toEqual({ type: 'deliver', message: 2 });
  expect(network.find(1)).toMatchObject({ status: 'lost', lostBy: 'down' });
});

test.each([true, false])('a requested start happens only if it is still wanted (%s)', (isWanted) => {
  const queue = new EventQueue();
  const machine = new Machine(DEFAULT_SETUP, 1, nodeConfig(DEFAULT_SETUP, 1));
  const agenda = new Agenda(queue, new Network(DEFAULT_SETUP, 1, queue), new Calls(0), [machine]);
  queue.push(0, 1, { type: 'boot', isRequested: true });
  machine.isStartRequested = isWanted;
  expect(agenda.take()?.due.type).toBe(isWanted ? 'boot' : undefined);
});

test('a delayed message is not lost at its original arrival time, although its receiver is down then', () => {
  const queue = new EventQueue();
  const network = new Network(DEFAULT_SETUP, 1, queue);
  const agenda = new Agenda(queue, network, new Calls(0), [new Machine(DEFAULT_SETUP, 1, nodeConfig(DEFAULT_SETUP, 1))]);
  network.send(message('MsgApp', { from: 2, to: 1 }), 0, 1);
  const flight = network.find(1) ?? expect.unreachable();
  const delayedArrival = flight.due + 1_000;
  network.schedule(flight, delayedArrival, 0);
  agenda.passUntil(flight.due + 1);
  expect(network.find(1)?.status).toBe('flying');
  agenda.passUntil(delayedArrival + 1);
  expect(network.find(1)).toMatchObject({ status: 'lost', lostBy: 'down' });
});
