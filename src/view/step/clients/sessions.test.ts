/** Tests what becomes of a request that is in the log twice, or arrives very late, and what the page says about it. */
import { expect, test } from 'vitest';
import { entryAt, LocalRun, NEW_CLUSTER } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { EN } from '../../text/en.ts';
import { whyNot } from '../../why/not.ts';
import { narrate } from '../clauses.testkit.ts';
import { expectedText, stepAt } from '../index.ts';
import { narratedRun } from '../stories.testkit.ts';

/** Node 1 leads. Node 2 has forwarded `late=1` to it, and `message` is that proposal. */
function withForwardedWrite(options) {
  const setup = { ...NEW_CLUSTER, voters: 3, firstTimeouts: [155, 295, 295], ...options };
  const world = new LocalRun(setup, 2, WITH_PROGRAMS);
  const pass = (micros) => {
    for (const end = world.head.time + micros; world.head.time < end;) world.step();
  };
  const put = (key, value) => world.act({ type: 'request', node: 2, op: { type: 'put', key, value } });
  pass(1_000_000);
  put('late', '1');
  const message = world.head.flights.find((flight) => flight.message.type === 'MsgProp').id;
  return { world, setup, pass, put, message, step: (number) => stepAt(narratedRun(setup, world.frames), number) };
}

/** A copy of the proposal arrives after `late=2` has been applied. */
function withDuplicate(options) {
  const { world, pass, put, message } = withForwardedWrite(options);
  const copy = world.act({ type: 'duplicate', message }).flights.find(({ copyOf }) => copyOf === message).id;
  world.act({ type: 'delay', message: copy, micros: 400_000 });
  pass(150_000);
  put('late', '2');
  pass(600_000);
  return world.head;
}

test.each([
  ['raftexample', { raftexample: true, faithful: true }],
  ['etcd', { etcd: true, faithful: true }],
])('%s applies a duplicate, and the violation is expected because it has no sessions', (program, options) => {
  const frame = withDuplicate(options);
  expect(frame.nodes.map(({ pairs }) => pairs.get('late'))).toEqual(['1', '1', '1']);
  expect(frame.violations[0]).toMatchObject({ property: 'exactly-once', expected: true });
  expect(expectedText(EN, frame, frame.violations[0])).toContain(`${program} has no client sessions`);
});

test.each([{}, { raftexample: true }])('sessions skip the duplicate in the cluster %j', (options) => {
  const frame = withDuplicate(options);
  expect([frame.nodes[0].pairs.get('late'), frame.violations]).toEqual(['2', []]);
});

test('a duplicate that a broken rule applies is not expected', () => {
  expect(withDuplicate({ brokenRules: ['M29'] }).violations[0]).toMatchObject({ property: 'exactly-once', expected: false });
});

test('a retried write to etcd is an expected violation, and its entries show no serial number', () => {
  const { world, setup, pass, message, step } = withForwardedWrite({ etcd: true, faithful: true, clientRetries: 2, callTimeout: 200_000 });
  world.act({ type: 'delay', message, micros: 400_000 });
  pass(800_000);
  const { frame, history } = step(world.head.number);
  expect(frame.violations[0]).toMatchObject({ property: 'exactly-once', expected: true });
  const retry = world.frames.find(({ event }) => event.type === 'retry');
  expect(narrate(retry, world.frames[retry.number - 1], EN, setup).so).toContain('may take effect twice');
  expect(history.serialOf(entryAt(frame.nodes[0].log, frame.violations[0].index))).toBeUndefined();
});

test('a write that 32 later ones have overtaken is skipped, and the step and Why not say so', () => {
  const { world, setup, pass, put, message, step } = withForwardedWrite({ callTimeout: 5_000_000 });
  world.act({ type: 'delay', message, micros: 500_000 });
  for (let value = 1; value <= 32; value++) put('x', `${value}`);
  pass(800_000);
  const skip = world.frames.find(({ facts }) => facts.some(({ type }) => type === 'RequestTooOld'));
  expect(skip.facts).toContainEqual({ type: 'RequestTooOld', index: 34, call: 1, op: { type: 'put', key: 'late', value: '1' } });
  expect(world.head.nodes.map(({ pairs }) => pairs.has('late'))).toEqual([false, false, false]);
  expect(narrate(skip, world.frames[skip.number - 1], EN, setup).so).toContain('only its client’s last 32 requests');
  expect(step(skip.number).marks.map((mark) => mark.lines?.(EN))).toContainEqual(['too old', 'skipped']);
  const context = { frame: world.head, frameAt: (number) => world.frames[number], setup, text: EN };
  expect(whyNot({ type: 'not-served', call: 1 }, context).answer).toContain('too old to be applied');
});
