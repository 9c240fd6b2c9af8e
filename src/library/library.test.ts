import { expect, onTestFinished, test, vi } from 'vitest';
import { decodeLink, PRESETS } from '#scenario';
import { LIMITS } from '#sim';
import { describeProblem, readScenarioFile, runExperiment, runScenario, runScenarioFile, scenarioLink } from './scenario.ts';
import { Cluster, type ClusterOptions, type Command, leaderOf } from './sim.ts';

test.each<ClusterOptions>([{}, { etcd: true }, { algorithm: 'paper' }, { regions: [{ from: 'a', on: [1, 2, 3] }] }])(
  'a cluster with %j replays from its link to the same hash',
  async (options) => {
    const cluster = new Cluster({ seed: 3, voters: 3, ...options });
    const leader = leaderOf(cluster.runUntil(leaderOf)) ?? expect.unreachable();
    const elected = cluster.now;
    cluster.runFor(123_457);
    expect(cluster.act({ type: 'crash', node: leader.id }).time).toBe(elected + 123_457);
    const { number, hash } = cluster.runUntil(leaderOf);
    const opened = decodeLink(await scenarioLink(cluster.toScenario(), number), () => undefined);
    expect(opened.ok && runScenario(opened.value.scenario, opened.value.step).last.hash).toBe(hash);
  },
);

test('a cluster has the defaults of a scenario file', () => {
  const read = readScenarioFile('scenario: a\nseed: 1\ncluster:\n  regions: a on 1 2 3\n');
  expect(new Cluster({ regions: [{ from: 'a', on: [1, 2, 3] }] }).toScenario().cluster).toEqual(read.ok && read.file.cluster);
});

test.each([
  [{ voter: 3 }, 'Unknown cluster option "voter".'],
  [{ voters: 0 }, 'Invalid value for voters. The minimum for “voters” is 1.'],
  [{ preVote: 'maybe' }, 'Invalid value for preVote.'],
  [{ regions: 'somewhere' }, 'Invalid value for regions.'],
  [{ seed: -1 }, 'Invalid value for seed.'],
  [{ algorithm: 'paxos' }, 'Invalid value for algorithm.'],
  [{ algorithm: 'paper', preVote: true }, 'These cluster options cannot be combined'],
  [{ leaseReads: true }, 'These cluster options cannot be combined: {"leaseReads":true}. “leaseReads” requires “checkQuorum: on”.'],
])('the options %j are rejected', (options, message) => {
  expect(() => new Cluster(options as ClusterOptions)).toThrow(message);
});

test('invalid commands and durations are rejected and leave the run unchanged', () => {
  const cluster = new Cluster({ voters: 3 });
  for (const command of [{ type: 'explode' }, { type: 'crash' }, { type: 'crash', node: 1, hard: true }])
    expect(() => cluster.act(command as Command)).toThrow('Invalid command');
  expect(() => cluster.act({ type: 'crash', node: 4 })).toThrow('There is no node 4.');
  expect(() => cluster.act({ type: 'campaign', node: 1, region: 2 })).toThrow('There is no region 2.');
  expect(() => cluster.runFor(Number.NaN)).toThrow('whole number of microseconds');
  expect([cluster.frames.length, cluster.toScenario().acts]).toEqual([1, []]);
  expect(() => cluster.runUntil(leaderOf, 1_000)).toThrow('did not hold within 1000 microseconds');
});

test('problems of reading and of running are described with their line', () => {
  const unreadable = readScenarioFile('scenario: a\nsteps:\n  explode 3\n');
  expect(unreadable.ok || unreadable.problems.map(describeProblem)).toEqual([
    expect.stringMatching(/^line 3: Unknown command “explode”\. An example of a valid step/),
  ]);
  const read = readScenarioFile('scenario: a\nsteps:\n  drop MsgSnap\n');
  const trouble = read.ok ? runScenarioFile(read.file).trouble : undefined;
  expect(trouble && describeProblem(trouble)).toContain('line 3: No MsgSnap is in flight at this moment. At 0ms, the network is empty.');
});

test.each(PRESETS.filter(({ text }) => /^ +algorithm: paper/m.test(text)))('the paper’s algorithm runs $id', ({ text }) => {
  const { trouble, expectations, frames } = runScenarioFile(readScenarioFile(text).file);
  expect([trouble, expectations.filter(({ ok }) => !ok)]).toEqual([undefined, []]);
  expect(frames.some(({ handled }) => handled !== undefined)).toBe(true);
});

test('a scenario file can be given as UTF-8 bytes', () => {
  const text = 'scenario: 选举\nsteps:\n  crash 1\n';
  expect(readScenarioFile(Buffer.from(text))).toMatchObject({ ok: true, file: { name: '选举', steps: [{ text: 'crash 1' }] } });
  for (const other of [Buffer.from(`\ufeff${text}`, 'utf16le'), undefined, null, 7, {}]) {
    expect(readScenarioFile(other).problems.map(describeProblem)).toEqual(['line 1: A scenario file must be a string or UTF-8 bytes.']);
  }
});

test.each([
  [{ etcd: true }, 'etcd: on'],
  [{ etcd: 'on', faithful: false, preVote: 'off', checkQuorum: undefined }, 'etcd: on\n  faithful: off\n  preVote: off'],
  [{ raftexample: true }, 'raftexample: on'],
])('the cluster %j has the program’s defaults, as a file has', (options, lines) => {
  const { cluster } = new Cluster(options).toScenario();
  expect(cluster).toEqual(readScenarioFile(`scenario: a\ncluster:\n  ${lines}\n`).file.cluster);
  expect(cluster.faithful).toBe(options.faithful === false ? undefined : true);
});

test('every way to run a cluster fails at the limit on messages in flight, and names it', () => {
  const cluster = new Cluster({ voters: 101, latency: '600s' });
  expect(() => cluster.runFor(10_000_000)).toThrow('the limit of 50000 messages in flight');
  expect(runScenario(cluster.toScenario(), cluster.frame.number).last.hash).toBe(cluster.frame.hash);
  expect(() => runScenario(cluster.toScenario(), cluster.frame.number + 1)).toThrow('messages in flight');
  const fileWith = (step) =>
    readScenarioFile(`scenario: a\nruns: 1\ncluster:\n  voters: 101\n  latency: 600s\nsteps:\n  ${step}\n  measure t = time`).file;
  for (const step of ['wait 10s', 'step 5000: crash 1'])
    expect(describeProblem(runScenarioFile(fileWith(step)).trouble)).toContain('the limit of 50,000 messages in flight');
  const { trials, incidents } = runExperiment(fileWith('wait 10s'));
  expect({ values: trials[0].values, incidents }).toMatchObject({ values: [null], incidents: [{ code: 'limit-flights' }] });
});

test.each([
  ['frames', 300, 'its size limit of 300 events'],
  ['keptBytes', 100_000, 'its size limit in memory'],
])('a replay throws at the limit on %s, unless it ends exactly there', (name, limit, message) => {
  // The real limits take many seconds to reach.
  const lowered = vi.spyOn(LIMITS, name, 'get').mockReturnValue(limit);
  onTestFinished(() => lowered.mockRestore());
  const cluster = new Cluster({ voters: 3 });
  expect(() => cluster.runFor(60_000_000)).toThrow(message);
  expect(runScenario(cluster.toScenario(), cluster.frame.number).last.hash).toBe(cluster.frame.hash);
  expect(() => runScenario(cluster.toScenario(), cluster.frame.number + 1)).toThrow(message);
});

test('a write commits after a follower has been paused for five minutes', () => {
  const steps = ['when agreed: let old = leader', 'pause follower', 'wait 300s', 'put x = 1 at old', 'expect value x = 1 on old within 2s'];
  const { file } = readScenarioFile(`scenario: a\ncluster:\n  voters: 3\nsteps:\n  ${steps.join('\n  ')}`);
  expect(runScenarioFile(file).expectations).toMatchObject([{ ok: true }]);
});
