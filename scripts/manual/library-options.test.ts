/** The library's Cluster accepts every option value that the manual documents. */
import { expect, test } from 'vitest';
import { HEARTBEAT_WAYS } from '#sim';
import { Cluster } from '../../src/library/sim.ts';
import { readOptions, rowsOf } from './tables.testkit.ts';

const REGIONS = { regions: 'a on 1 2 3' };
/** The other options that some values of an option need. */
const NEEDS = {
  learners: { voters: '1' },
  electionTick: { heartbeatTick: '1' },
  heartbeatTick: { electionTick: '100000' },
  leaseReads: { checkQuorum: 'on' },
  manualStart: { etcd: 'on' },
  faithful: { etcd: 'on' },
  snapshots: { algorithm: 'paper' },
  change: { algorithm: 'paper' },
  placement: REGIONS,
  hibernate: REGIONS,
  liveness: { ...REGIONS, hibernate: 'on' },
};

const DOCUMENTED = [
  ...rowsOf('docs/scenarios.md', 'Option').flatMap(([name, { text, code }]) =>
    (/^(on|off)$/.test(text) ? ['on', 'off'] : code).map((value) => [name.text, value]),
  ),
  ...rowsOf('docs/limits.md', 'Options').flatMap(([names, ...bounds]) =>
    names.code.flatMap((name) => bounds.map(({ text }) => [name, text])),
  ),
  ...HEARTBEAT_WAYS.map((way) => ['heartbeats', way]),
  ['algorithm', 'paper'],
  ['electionSpread', '0'],
  ['membership', 'paper'],
  ['brokenRules', 'M01 M06'],
  ['change', 'vote-twice'],
  ['regions', 'a on 1 2 3 | m on 2 3 4'],
];

test('each documented value gives the cluster that a scenario file gives, as text and as a JavaScript value', () => {
  expect(DOCUMENTED).toContainEqual(['algorithm', 'etcd']);
  for (const [name, text] of DOCUMENTED) {
    const options = { ...NEEDS[name], [name]: text };
    const read = readOptions(Object.entries(options).map((entry) => entry.join(': ')));
    expect(read.ok, `${name}: ${text}`).toBe(true);
    const { cluster } = read.file;
    // A cluster has no field for some switches while they are off.
    for (const value of [text, text === 'off' ? false : cluster[name]])
      expect(new Cluster({ ...options, [name]: value }).toScenario().cluster, `${name}: ${text}`).toEqual(cluster);
  }
});
