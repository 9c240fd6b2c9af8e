import { expect, test } from 'vitest';
import { readScenarioFile } from '#scenario';
import { DEFAULT_SETUP } from '#sim';
import { Cluster } from './cluster.ts';
import { describeProblem } from './scenario.ts';

const problemOf = (...lines) => readScenarioFile(['scenario: x\ncluster:', ...lines].join('\n  ')).problems[0];

test.each([
  ['The maximum for “voters” is 101.', 'voters: 102'],
  ['The minimum for “callTimeout” is 1ms.', 'callTimeout: 0'],
  ['“leaseReads” requires “checkQuorum: on”.', 'leaseReads: on', 'voters: 3'],
  ['can add up to at most 101.', 'learners: 2', 'voters: 100'],
  ['“regions” requires “voters ≥ 7”.', 'regions: a on 1 7'],
  ['“regions” cannot be combined with “etcd”.', 'regions: a on 1', 'etcd: on'],
  ['The keys must ascend', 'regions: b on 1 | a on 1'],
  ['“manualStart” requires “etcd: on”.', 'manualStart: on'],
  ['cannot be combined with “compactionRetention”.', 'compactionRevisions: 1', 'compactionRetention: 1s'],
  ['“placement” requires “regions, epochs: on”.', 'placement: on'],
  ['“liveness” requires “hibernate: on”.', 'liveness: on', 'regions: a on 1'],
  ['bundled', 'heartbeats: often'],
  ['M23', 'brokenRules: M0'],
  ['at most 101 items', `zones: ${'1 '.repeat(102)}`],
])('a refusal says %j at the option’s line', (sentence, ...lines) => {
  const problem = problemOf(...lines);
  expect(problem.line).toBe(3);
  expect(describeProblem(problem)).toContain(sentence);
});

test('the library takes sites as a file does, or from another cluster, and names a mistake', () => {
  const setupOf = (options) => new Cluster(options).toScenario().cluster;
  const setup = setupOf({ sites: 'East 1 2 | West 3', roundTrips: '30ms' });
  expect(setup).toMatchObject({ voters: 3, roundTrips: { between: [['East', 'West', 30_000]] } });
  expect(setupOf({ sites: setup.sites, roundTrips: setup.roundTrips })).toEqual(setup);
  expect(() => new Cluster({ sites: 'East 1 2 | West 3' })).toThrow('The round trip East <-> West is missing.');
  expect(() => new Cluster({ sites: [2, 1], roundTrips: '30ms' })).toThrow('Write “sites: A 1 2 | B 3 4 | C 5”');
});

test('no option is refused without a reason', () => {
  for (const option of Object.keys(DEFAULT_SETUP)) {
    for (const value of ['9999999999', 'x'])
      expect(describeProblem(problemOf(`${option}: ${value}`))).not.toMatch(/Invalid value|undefined|NaN/);
  }
});

test.each([
  { algorithm: 'paper', leaderStickiness: 'on' },
  { etcd: 'on', leaderStickiness: 'on' },
  { raftexample: 'on', leaderStickiness: 'on' },
  { checkQuorum: 'on', leaderStickiness: 'off' },
])('files and the library refuse %j', (options) => {
  const lines = Object.entries(options).map(([name, value]) => `  ${name}: ${value}\n`);
  expect(readScenarioFile(`scenario: test\ncluster:\n${lines.join('')}`).problems).toMatchObject([{ line: 4, found: 'leaderStickiness' }]);
  expect(() => new Cluster(options)).toThrow(/leaderStickiness/);
});
