import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { deliverableFlights, entriesOf, LIMITS, LocalRun, leaderOf, NEW_CLUSTER } from '../index.ts';
import { finishManualCommand } from '../run.testkit.ts';

const ALGORITHMS = { etcd: {}, paper: { algorithm: 'paper' } };

/** A cluster in manual mode, whose commands finish as they do in the page. */
function stage(options = {}, seed = 1) {
  const run = new LocalRun({ ...NEW_CLUSTER, ...options }, seed, WITH_PROGRAMS);
  let value = 0;
  const give = (command) => {
    run.act(command);
    finishManualCommand(run);
    return user;
  };
  const user = {
    run,
    give,
    node: (type, node) => give({ type, node }),
    write: () => give({ type: 'request', node: leaderOf(run.head).id, op: { type: 'put', key: 'x', value: `${++value}` } }),
    deliver: (from, to) =>
      give({ type: 'deliver', message: user.waiting().findLast(({ message }) => message.from === from && message.to === to).id }),
    deliverAll: () => give({ type: 'deliver-all' }),
    dropAll: () => give({ type: 'drop-all' }),
    elect: (node) => user.node('timeout', node).deliverAll(),
    waiting: () => deliverableFlights(run.head),
    receivers: () => user.waiting().map(({ message }) => message.to),
    logs: () => run.head.nodes.map(({ log }) => [...entriesOf(log)].map(({ term }) => term).join('')).join(' '),
  };
  return give({ type: 'manual', on: true });
}

function runUntil(run, holds, micros = 10_000_000) {
  const end = run.head.time + micros;
  while (!holds(run.head) && run.head.time < end && run.step() !== undefined);
  return holds(run.head);
}

const SEEDS = Array.from({ length: sampleSize(50, 10) }, (_, i) => i + 1);

describe.each(Object.entries(ALGORITHMS))('%s', (_, options) => {
  test('a timeout makes one candidate, whose requests wait', () => {
    const user = stage(options).node('timeout', 3);
    expect(user.run.head.nodes.map(({ term }) => term)).toEqual([0, 0, 1, 0, 0]);
    expect(user.receivers()).toEqual([1, 2, 4, 5]);
    expect(user.run.step()).toBeUndefined();
  });

  test('a timeout at the leader sends to every follower', () => {
    const user = stage(options).elect(1).write().deliver(1, 2).deliver(2, 1).dropAll().node('timeout', 1);
    expect(user.receivers().sort()).toEqual([2, 3, 4, 5]);
  });

  test('the vote splits on every seed', () => {
    for (const seed of SEEDS) {
      const { run } = stage(options, seed)
        .elect(1)
        .node('crash', 1)
        .node('timeout', 2)
        .node('timeout', 5)
        .deliver(2, 3)
        .deliver(5, 4)
        .deliverAll();
      expect(run.head.nodes.slice(1).map(({ vote }) => vote)).toEqual([2, 2, 5, 5]);
    }
  });

  test('messages to a crashed node are lost, and its own still wait', () => {
    expect(stage(options).elect(1).write().node('crash', 2).node('crash', 1).receivers()).toEqual([3, 4, 5]);
  });

  test('messages to a paused node wait until it resumes', () => {
    const user = stage(options).node('pause', 2).elect(1);
    const [{ id }] = user.run.head.flights;
    expect(user.give({ type: 'deliver', message: id }).run.head.event.note).toBe('node-is-paused');
    expect(user.node('resume', 2).run.head.nodes[1].term).toBe(0);
    expect(user.deliverAll().run.head.nodes[1].term).toBe(1);
  });

  test('an election timer has the time that it had left', () => {
    const firstTimeout = (pause) => {
      const run = new LocalRun({ ...NEW_CLUSTER, ...options }, 1, WITH_PROGRAMS);
      run.runTo(5);
      if (pause > 0) run.act({ type: 'manual', on: true }, 50_300);
      if (pause > 0) run.act({ type: 'manual', on: false }, 50_300 + pause);
      return run.step().time - pause;
    };
    expect(firstTimeout(7_654_321)).toBe(firstTimeout(0));
  });

  test('a client has the time that it had left', () => {
    const { run } = stage(options).elect(1).give({ type: 'partition', groups: [] }).write();
    const { time } = run.act({ type: 'manual', on: false }, 60_000_000);
    runUntil(run, ({ event }) => event.type === 'call-timeout');
    expect(run.head.time).toBe(time + NEW_CLUSTER.callTimeout);
  });
});

test('Figure 8 has the same outcome on every seed', () => {
  for (const seed of SEEDS) {
    const user = stage(ALGORITHMS.paper, seed).elect(1).write().deliverAll().write().deliver(1, 2).dropAll();
    user.node('crash', 1).elect(5).write().dropAll();
    user.node('crash', 5).node('restart', 1).node('timeout', 1).node('timeout', 1);
    user.deliver(1, 2).deliver(2, 1).deliver(1, 3).deliver(3, 1).deliver(1, 3).deliver(3, 1).deliver(1, 3).dropAll();
    expect(user.logs()).toBe('11 11 11 1 12');
    expect(user.node('crash', 1).node('restart', 5).node('timeout', 5).elect(5).logs()).toBe('11 12 12 12 12');
  }
});

test('a message that the user has held stays held when the mode ends', () => {
  const user = stage().node('timeout', 1).give({ type: 'hold', message: 2 }).give({ type: 'manual', on: false });
  expect(user.run.head.flights.map(({ status }) => status)).toEqual(['flying', 'held', 'flying', 'flying']);
});

test('deliver-all stops at its bound', () => {
  const user = stage(ALGORITHMS.paper).elect(1);
  for (let round = 0; round < LIMITS.deliveries / 7; round++) user.node('timeout', 1);
  const from = user.run.head.number;
  expect(user.deliverAll().run.head.manual).toBe('at-limit');
  expect(user.run.frames.slice(from).filter(({ event }) => event.type === 'deliver')).toHaveLength(LIMITS.deliveries);
});

test('the commands of the mode do nothing while it is off', () => {
  expect(stage().give({ type: 'manual', on: false }).node('timeout', 1).run.head.event.note).toBe('not-manual');
});

describe('random choices, faults and switches', () => {
  const KINDS =
    'manual manual timeout timeout deliver deliver deliver-all deliver-all drop duplicate drop-all request request crash restart pause resume cut heal-all tick-period'.split(
      ' ',
    );
  const choice = fc.record({ type: fc.constantFrom(...KINDS), pick: fc.nat(999), steps: fc.constantFrom(0, 1, 3, 60, 60) });
  const options = fc.constantFrom(
    {},
    ALGORITHMS.paper,
    { preVote: true, checkQuorum: true },
    { asyncStorageWrites: true, snapshotEvery: 2, clientRetries: 2 },
  );
  const plans = fc.tuple(options, fc.integer({ min: 1, max: 9_999 }), fc.array(choice, { minLength: 30, maxLength: 60 }));

  function commandOf({ type, pick }, frame) {
    const node = 1 + (pick % 5);
    if (type === 'manual') return { type, on: pick % 3 > 0 };
    if (type === 'cut') return { type, from: node, to: 1 + ((pick >> 3) % 5), both: true };
    if (type === 'tick-period') return { type, node, perMille: 600 + pick };
    if (type === 'request') return { type, node: leaderOf(frame)?.id ?? node, op: { type: 'put', key: 'x', value: `${pick}` } };
    if (type.endsWith('-all')) return { type };
    return type.startsWith('d') ? { type, message: frame.flights[pick % frame.flights.length]?.id ?? 1 } : { type, node };
  }

  let runs = null;
  async function forEachRun(check) {
    runs ??= (await fc.sample(plans, { numRuns: sampleSize(60, 20) })).map(([setup, seed, choices]) => {
      const { run } = stage(setup, seed);
      for (const each of choices) {
        run.act(commandOf(each, run.head), run.head.time + each.pick * 100);
        run.runTo(run.head.number + each.steps);
      }
      return { run, seed };
    });
    for (const { run, seed } of runs) check(run, seed);
  }

  test('keep every safety property', () => forEachRun((run) => expect(run.head.violations).toEqual([])));

  test('replay with the same hashes', () =>
    forEachRun((run, seed) => {
      const copy = new LocalRun(run.setup, seed, WITH_PROGRAMS);
      for (const { event, time } of run.frames.slice(1)) {
        copy.due();
        if (event.type === 'command') copy.act(event.command, time);
        else copy.step();
      }
      expect(copy.head.hash).toBe(run.head.hash);
    }));

  test('fire no timer that was not chosen', () =>
    forEachRun((run) => {
      let chosen = 0;
      const unchosen = run.frames.filter(({ event, manual, facts }) => {
        if (event.type === 'command' && event.note === undefined) chosen = event.command.type === 'timeout' ? event.node : 0;
        const hasFired = event.type === 'timer' || facts.some(({ type }) => type === 'BecamePreCandidate');
        return manual !== undefined && (hasFired ? event.node !== chosen : event.type === 'call-timeout' || event.type === 'retry');
      });
      expect(unchosen.map(({ number }) => number)).toEqual([]);
    }));

  test('leave a cluster that commits again once it is healed and timed', () =>
    forEachRun((run) => {
      run.act({ type: 'manual', on: false });
      run.act({ type: 'heal-all' });
      for (const { id } of run.head.nodes) for (const type of ['resume', 'restart']) run.act({ type, node: id });
      runUntil(run, () => false, 2_500_000);
      run.act({ type: 'request', node: leaderOf(run.head).id, op: { type: 'put', key: 'last', value: '1' } });
      expect(runUntil(run, ({ nodes }) => nodes.every(({ pairs }) => pairs.has('last')))).toBe(true);
    }));
});
