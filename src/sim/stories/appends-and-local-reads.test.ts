/** An append shows whether a request took effect twice, and a local read shows why a read needs the leader. */
import { expect, test } from 'vitest';
import { staleReadsIn } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { LocalRun } from '../local-run.ts';
import { NEW_CLUSTER, NEW_REGIONS } from '../setup.ts';

/** Node 1 leads. */
function started(options = {}) {
  const run = new LocalRun({ ...NEW_CLUSTER, voters: 3, firstTimeouts: [155, 295, 295], ...options }, 2, WITH_PROGRAMS);
  const pass = (micros) => {
    for (const end = run.head.time + micros; run.head.time < end;) run.step();
  };
  const send = (node, op) => run.act({ type: 'request', node, op });
  const ask = (node, op) => {
    send(node, op);
    pass(200_000);
    return run.head.calls.at(-1).result;
  };
  pass(1_000_000);
  return { run, pass, send, ask };
}

const append = (value) => ({ type: 'append', key: 'x', value });
const put = (value, key = 'x') => ({ type: 'put', key, value });
const LOCAL_READ = { type: 'get', key: 'x', local: true };
const REGIONS = { ...NEW_REGIONS, regions: [{ from: 'a', on: [1, 2, 3] }] };

test.each([{}, { algorithm: 'paper' }, REGIONS])('an append returns the old value, and fails beyond 64 characters, in %j', (options) => {
  const { run, ask } = started(options);
  expect(ask(1, append('a'))).toMatchObject({ ok: true, value: null });
  expect(ask(1, append('b'.repeat(63)))).toMatchObject({ ok: true, value: 'a' });
  expect(ask(1, append('c'))).toEqual({ ok: false, reason: 'too-large' });
  expect(run.head.nodes.map(({ pairs }) => pairs.get('x'))).toEqual(Array(3).fill(`a${'b'.repeat(63)}`));
});

test.each([
  [{ etcd: true }, 'not-in-etcd'],
  [{ raftexample: true }, 'not-in-raftexample'],
])('%j refuses an append', (options, note) => {
  expect(started(options).send(1, append('a')).event.note).toBe(note);
});

/** The first attempt is committed, but its node crashes before it can respond. */
function retried(options) {
  const world = started({ clientRetries: 2, callTimeout: 600_000, ...options });
  world.send(1, append('a'));
  while (world.run.head.nodes.some(({ durable }) => durable.last.index < world.run.head.nodes[0].log.length)) world.run.step();
  world.run.act({ type: 'crash', node: 1 });
  world.pass(2_000_000);
  return world;
}

test('a retried append takes effect once with sessions, and twice without', () => {
  expect(retried({}).run.head.nodes[1].pairs.get('x')).toBe('a');
  expect(retried({ brokenRules: ['M29'] }).run.head.nodes[1].pairs.get('x')).toBe('aa');
});

test.each([
  [{}, [[1, [1]]]],
  [{ algorithm: 'paper', snapshots: true }, [[1, [1]]]],
  [{ brokenRules: ['M27'] }, []],
])('a node shows the sessions that its state machine has, also after a restart from a snapshot, in %j', (options, restored) => {
  const { run, pass } = retried(options);
  expect(run.head.nodes.map(({ sessions }) => sessions && [...sessions])).toEqual([undefined, [[1, [1]]], [[1, [1]]]]);
  run.act({ type: 'snapshot', node: 2 });
  pass(100_000);
  run.act({ type: 'crash', node: 2 });
  expect(run.act({ type: 'restart', node: 2 }).nodes[1].applied).toBeGreaterThan(0);
  expect([...(run.head.nodes[1].sessions ?? [])]).toEqual(restored);
});

test.each([{}, { algorithm: 'paper' }, { etcd: true }])('a local read is answered at once, and can be stale, in %j', (options) => {
  const { run, send, ask } = started(options);
  ask(1, put('1'));
  run.act({ type: 'partition', groups: [[1, 2], [3]] });
  ask(1, put('1', 'y'));
  expect(staleReadsIn(send(3, LOCAL_READ))).toEqual([]);

  // No client has been told of the new value yet.
  send(1, put('2'));
  expect(staleReadsIn(send(3, LOCAL_READ))).toEqual([]);

  ask(1, put('3'));
  const { flights } = run.head;
  const frame = send(3, LOCAL_READ);
  expect(frame.calls.at(-1)).toMatchObject({ status: 'answered', result: { ok: true, value: '1' } });
  expect(staleReadsIn(frame)).toEqual([frame.calls.at(-1).call]);
  expect(frame).toMatchObject({ flights, violations: [] });
  expect(staleReadsIn(send(1, LOCAL_READ))).toEqual([]);
});
