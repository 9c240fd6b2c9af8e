/** The simulator against the dissertation's closed forms. Every tolerance is 3.5 standard errors. */
import { describe, expect, test } from 'vitest';
import { experimentOf } from '#testkit/scenario/experiment/experiment';
import { splitVoteProbability, termsProbability } from './formulas.ts';

const RUNS = 400;
const LATENCY = 0.2;

function expectMean(values, mean, variance) {
  expect(Math.abs(values.reduce((sum, value) => sum + Number(value), 0) / RUNS - mean)).toBeLessThan(3.5 * Math.sqrt(variance / RUNS));
}

test('the formula gives the known values for four of five nodes', () => {
  expect([0.05, 0.1, 0.2, 0.3].map((latency) => splitVoteProbability(5, 4, latency).toFixed(3))).toEqual([
    '0.014',
    '0.052',
    '0.181',
    '0.348',
  ]);
});

describe.each(['algorithm: paper', 'algorithm: etcd'])('%s', (algorithm) => {
  test.each([
    [2, 3],
    [4, 5],
    [7, 9],
  ])('%i of %i nodes agree with the closed forms', (running, nodes) => {
    const crashes = Array.from({ length: nodes - running }, (_, index) => `crash ${nodes - index}`);
    const { result } = experimentOf(`scenario: closed forms
runs: ${RUNS}
cluster:
  ${algorithm}
  voters: ${nodes}
  electionTick: 1500
  electionSpread: 1000
  latency: ${1_000 * LATENCY}ms
  jitter: 0
  flushLatency: 0
  flushJitter: 0
steps:
  ${crashes.join('\n  ')}
  when term 1: measure first = (time - 1500) * 0.001
  when leader: measure terms = term`);
    const [firsts, terms] = [0, 1].map((column) => result.trials.map(({ values }) => values[column]));
    expect(result.incidents).toEqual([]);
    // The least of s uniform values has the distribution Beta(1, s).
    expectMean(firsts, 1 / (running + 1), running / ((running + 1) ** 2 * (running + 2)));
    const split = splitVoteProbability(nodes, running, LATENCY);
    expectMean(
      terms.map((count) => count > 1),
      split,
      split * (1 - split),
    );
    expectMean(terms, 1 / (1 - split), split / (1 - split) ** 2);
    for (const count of [2, 3]) {
      const share = termsProbability(split, count);
      expectMean(
        terms.map((each) => each === count),
        share,
        share * (1 - share),
      );
    }
  });
});
