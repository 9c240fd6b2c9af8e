import { expect, test } from 'vitest';
import type { ClientOp } from '#node';
import { framesOfActs, PRESETS, presetScenario } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { randomScenario } from '#testkit/scenario/sample/random';
import { isLinearizable } from './brute-force.testkit.ts';
import { History } from './calls.ts';
import { callsByKey, checkLinearizable } from './linearizability.ts';
import { NEVER, type Operation, type OperationResult } from './operation.ts';

const put = (key: string, value: string): ClientOp => ({ type: 'put', key, value });
const get = (key: string): ClientOp => ({ type: 'get', key });
const found = (value: string | null): OperationResult => ({ type: 'found', value });

test('a read that sees an older value than an earlier read is illegal, and the verdict names it', () => {
  const history: Operation[] = [
    { call: 1, op: put('x', '1'), asked: 1, ended: 2, result: found(null) },
    { call: 2, op: put('x', '2'), asked: 3, ended: 10, result: found('1') },
    { call: 3, op: get('x'), asked: 4, ended: 5, result: found('2') },
    { call: 4, op: get('x'), asked: 6, ended: 7, result: found('1') },
  ];
  expect(checkLinearizable(history)).toMatchObject({ verdict: 'illegal', key: 'x', order: [1, 2, 3], blocked: 4 });
  expect(checkLinearizable(history.slice(0, 3))).toEqual({ verdict: 'linearizable' });
});

test('an append that is seen twice is illegal, and one without an answer may have failed for its length', () => {
  const append = (value, result) => ({ call: 2, op: { type: 'append', key: 'x', value }, asked: 3, ended: 4, result });
  const verdicts = (first, write, seen) => {
    const history = [
      { call: 1, op: put('x', first), asked: 1, ended: 2, result: found(null) },
      write,
      { call: 3, op: get('x'), asked: 5, ended: 6, result: found(seen) },
    ];
    return [checkLinearizable(history).verdict === 'linearizable', isLinearizable(history)];
  };
  const full = 'z'.repeat(64);
  expect(verdicts('z', append('a', found('z')), 'za')).toEqual([true, true]);
  expect(verdicts('z', append('a', found('z')), 'zaa')).toEqual([false, false]);
  expect(verdicts('z', append('a', { type: 'unknown' }), 'zaa')).toEqual([false, false]);
  expect(verdicts(full, append('a', { type: 'unknown' }), full)).toEqual([true, true]);
  expect(verdicts(full, append('a', found(full)), full)).toEqual([false, false]);
});

test('a call without an answer may take effect at any later time, or never', () => {
  const lost: Operation = { call: 1, op: put('x', '1'), asked: 1, ended: NEVER, result: { type: 'unknown' } };
  const read = (call: number, value: string | null): Operation => ({
    call,
    op: get('x'),
    asked: call * 10,
    ended: call * 10 + 1,
    result: found(value),
  });
  expect(checkLinearizable([lost, read(2, null), read(3, '1')])).toEqual({ verdict: 'linearizable' });
  expect(checkLinearizable([lost, read(2, null), read(3, null)])).toEqual({ verdict: 'linearizable' });
  expect(checkLinearizable([lost, read(2, '1'), read(3, null)])).toMatchObject({ verdict: 'illegal', blocked: 3 });
});

test('more configurations than the budget allows: unknown, not a guess', () => {
  const writes = Array.from(
    { length: 14 },
    (_, i): Operation => ({ call: i, op: put('x', `${i}`), asked: 0, ended: 50, result: { type: 'unknown' } }),
  );
  const impossible: Operation = { call: 99, op: get('x'), asked: 60, ended: 61, result: found('nobody wrote this') };
  expect(checkLinearizable([...writes, impossible], 1_000)).toEqual({ verdict: 'unknown', key: 'x' });
  expect(checkLinearizable([...writes, impossible])).toMatchObject({ verdict: 'illegal', blocked: 99 });
});

/** Small integers from a seed. */
function chance(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return (state >>> 8) % below;
  };
}

function randomHistory(seed: number): Operation[] {
  const pick = chance(seed);
  const value = () => `${pick(2)}`;
  const seen = () => (pick(3) === 0 ? null : value());
  return Array.from({ length: 1 + pick(7) }, (_, call): Operation => {
    const asked = pick(8);
    const key = pick(5) === 0 ? 'y' : 'x';
    const ops: ClientOp[] = [put(key, value()), get(key), { type: 'delete', key }, { type: 'cas', key, expect: seen(), value: value() }];
    const op = ops[pick(4)] as ClientOp;
    const unknown = pick(3) === 0;
    const mismatch = op.type === 'cas' && pick(2) === 0;
    const result: OperationResult = unknown
      ? { type: 'unknown' }
      : mismatch
        ? { type: 'mismatch' }
        : found(op.type === 'cas' ? op.expect : seen());
    return { call, op, asked, ended: unknown && pick(2) === 0 ? NEVER : asked + pick(12), result };
  });
}

test('equals the definition, tried out literally, on 20,000 random small histories', () => {
  const counts = { linearizable: 0, illegal: 0 };
  for (let seed = 1; seed <= 20_000; seed++) {
    const history = randomHistory(seed);
    const literally = [...callsByKey(history).values()].every(isLinearizable) ? 'linearizable' : 'illegal';
    const { verdict } = checkLinearizable(history);
    counts[literally] += 1;
    if (verdict !== literally) expect({ seed, verdict }).toEqual({ seed, verdict: literally });
  }
  // Both answers are common, or the comparison would say little.
  expect(Math.min(counts.linearizable, counts.illegal)).toBeGreaterThan(4_000);
});

test('what clients saw in every preset is linearizable, patched or not, unless a disk or a clock is beyond the model or a rule is broken', () => {
  for (const { id } of PRESETS) {
    const scenario = presetScenario(id, undefined, WITH_PROGRAMS);
    if (scenario === undefined || scenario.cluster.brokenRules.length > 0) continue;
    // A sample ends within the frames that other tests have already played.
    const run = playedOnce(scenario, sampleSize(1_500, Math.min(1_500, framesOfActs(scenario) + 300)));
    const { nodes, violations } = run.frames.at(-1) ?? expect.unreachable();
    if (nodes.some((node) => node.faults.beyondModel) || violations.some(({ expected }) => expected)) continue;
    const history = new History();
    for (const frame of run.frames) history.note(frame);
    // Raft promises nothing about a local read.
    for (const calls of [history.operations(), history.seenByClients()])
      expect([id, checkLinearizable(calls.filter(({ op }) => !op.local))]).toEqual([id, { verdict: 'linearizable' }]);
  }
});

test('a stale local read makes its history illegal', () => {
  const history = new History();
  for (const frame of playedOnce(presetScenario('local-read', undefined) ?? expect.unreachable(), 1_500).frames) history.note(frame);
  expect(checkLinearizable(history.seenByClients())).toMatchObject({ verdict: 'illegal', key: 'x' });
});

test('a client can tell from its answers that a lease was trusted by a clock that goes wrong', () => {
  const history = new History();
  for (const frame of playedOnce(presetScenario('lease-drift', undefined) ?? expect.unreachable(), 1_500).frames) history.note(frame);
  expect(checkLinearizable(history.seenByClients())).toMatchObject({ verdict: 'illegal', key: 'x', blocked: 3 });
});

test('what clients saw in 40 random scenarios is linearizable', () => {
  for (let seed = 1; seed <= 40; seed++) {
    const history = new History();
    for (const frame of playedOnce(randomScenario(seed), 800).frames) history.note(frame);
    expect([seed, checkLinearizable(history.operations())]).toEqual([seed, { verdict: 'linearizable' }]);
  }
});

test('a client can tell from its answers that reads were answered before a commit of the new term', () => {
  const history = new History();
  for (const frame of playedOnce(presetScenario('read-too-early', undefined) ?? expect.unreachable(), 400).frames) history.note(frame);
  expect(checkLinearizable(history.seenByClients())).toMatchObject({ verdict: 'illegal', key: 'x', blocked: 2 });
});
