import { expect, test } from 'vitest';
import { fileProblemText } from '#view/export';
import { EN } from '#view/text';
import { readScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { encodeLink } from '../link/codec.ts';
import { decodeLink } from '../link/decode-link.ts';
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { runScenario } from '../run.ts';
import { experimentOf } from './experiment.testkit.ts';
import { summarize } from './summary.ts';
import { fileOfTrial, runTrials } from './trial.ts';

const CRASH = `scenario: Replacing a crashed leader
cluster:
  algorithm: paper
  heartbeatTick: 75
runs: 4
compare:
  "150–155 ms": electionSpread 5
  “12–24 ms”: ElectionTick 12； heartbeatTick: 6
  Core: algorithm etcd; latency = 5 ms  # a comment
steps:
  when established: let old = leader
  after 0ms to 75ms: crash old
  let start = time
  let before = term
  when leader not old: measure downtime = time - start
  measure terms = term - before
`;
const text = (steps, head = '') => `scenario: t\n${head}steps:\n${steps.map((step) => `  ${step}\n`).join('')}`;
const valuesOf = (source, runs = 1) => experimentOf(source, runs).result.trials.flatMap(({ values }) => values);
const MEASURE = ['measure t = time'];

test('variants override the cluster, and the file by itself is the first variant', () => {
  const { file } = experimentOf(CRASH, 1);
  expect(file.experiment.variants).toMatchObject([
    { label: '150–155 ms', cluster: file.cluster },
    { label: '12–24 ms', cluster: { electionTick: 12, heartbeatTick: 6, algorithm: 'paper' } },
    { label: 'Core', cluster: { latency: 5_000, heartbeatTick: 75 } },
  ]);
  expect(file.cluster.electionSpread).toBe(5);
  expect(file.experiment.measures.map(({ isTime }) => isTime)).toEqual([true, false]);
});

test('the link of every point replays to its measured value', async () => {
  const { file, result } = experimentOf(CRASH);
  for (const trial of result.trials) {
    const { scenario, measures } = runScenarioFile(fileOfTrial(file, trial), WITH_PROGRAMS);
    const link = decodeLink(await encodeLink({ scenario, step: measures[0].frame }, () => undefined), () => undefined).value;
    const { frames, last } = runScenario(link.scenario, link.step, WITH_PROGRAMS);
    const crash = frames.find(({ event }) => event.type === 'command');
    expect([(last.time - crash.time) / 1_000, crash.number]).toEqual([trial.values[0], measures[0].from]);
  }
});

test('the result does not depend on how the runs are divided or ordered', () => {
  const { file, options, result } = experimentOf(CRASH);
  expect(summarize(file, [...runTrials(file, options, 5, 12), ...runTrials(file, options, 0, 5)])).toEqual(result);
});

test('a random wait is uniform, independent of other waits, and shifts no other random choice', () => {
  const waits = valuesOf(text(['after 10ms to 20ms: let a = time', 'measure one = a', 'after 10ms to 20ms: measure two = time - a']), 200);
  expect(waits.every((wait) => wait >= 10 && wait <= 20)).toBe(true);
  expect(new Set(waits).size).toBeGreaterThan(380);
  expect(Math.abs(waits.reduce((a, b) => a + b) / 400 - 15)).toBeLessThan((4 * 10) / Math.sqrt(12 * 400));
  const elected = 'when leader: measure t = time';
  expect(valuesOf(text(['after 0ms to 9ms: wait', elected]), 5)).toEqual(valuesOf(text([elected]), 5));
});

test('let names any number', () => {
  const steps = ['let a = 50', 'let b = 0', 'let c = a * 4 + 0.5', 'when c == 200.5 and a == 50: measure sum = a + b + c'];
  expect(valuesOf(text(steps))).toEqual([250.5]);
});

test.each(['etcd', 'paper'])('electionSpread sets the range of timeouts with %s', (algorithm) => {
  const framesWith = (option) => {
    const { file } = readScenarioFile(text(['partition 1 | 2', 'after 3s: wait'], `cluster:\n  algorithm: ${algorithm}\n  ${option}\n`));
    return runScenarioFile(file, WITH_PROGRAMS).frames;
  };
  const timeouts = (frames) => [...new Set(frames.slice(10).flatMap(({ nodes }) => nodes.map((node) => node.electionTimeout)))].sort();
  expect(timeouts(framesWith('electionSpread: 0'))).toEqual([150]);
  expect(framesWith('electionSpread: 0').at(-1).violations).toEqual([]);
  expect(timeouts(framesWith('electionSpread: 2'))).toEqual(algorithm === 'paper' ? [150, 151, 152] : [150, 151]);
  expect(framesWith('electionSpread: 150').at(-1).hash).toBe(framesWith('').at(-1).hash);
});

test('unfinished runs are counted, and a percentile among them is a lower bound', () => {
  const { result } = experimentOf(text(['when leader within 210ms: measure t = time']), 40);
  const [{ samples, unfinished, median, longest, mean }] = result.measures[0].variants;
  expect([samples.length, median, mean]).toEqual([40, samples[19], null]);
  expect(longest).toMatchObject({ value: null, moreThan: 210 });
  expect(result.incidents).toMatchObject([{ type: 'trouble', code: 'timed-out', line: 3, runs: unfinished }]);
});

const distributionOf = (source, runs) => experimentOf(source, runs).result.measures[0].variants[0];
const summaryOf = (trials) =>
  summarize(
    experimentOf(text(MEASURE), 1).file,
    trials.map((trial, seed) => ({ variant: 0, seed, ...trial })),
  ).measures[0].variants[0];

test.each([
  [1, 1, 1],
  [5, 3, 5],
  [100, 50, 99],
  [101, 51, 100],
  [1_000, 500, 990],
])('the numbers from 1 to %i have the median %i and the 99th percentile %i', (count, ...expected) => {
  const { median, p99, longest, mean } = summaryOf(Array.from({ length: count }, (_, i) => ({ values: [((i * 7) % count) + 1] })));
  expect([median.value, p99.value, longest.value, mean]).toEqual([...expected, count, (count + 1) / 2]);
});

test('a bound comes from how long runs waited, and a failed run has none', () => {
  const open = (outcome, bound) => ({ values: [null], bounds: [bound], outcomes: [outcome] });
  const { median, longest } = summaryOf([{ values: [900] }, open('failed', 5), open('waiting', 20), open('waiting', 30)]);
  expect([median.moreThan, longest]).toEqual([30, { seed: 1, value: null, outcome: 'failed' }]);
});

test('runs that never begin are left out of the percentiles', () => {
  const found = distributionOf(text(['at 190ms: crash leader', 'let start = time', 'when leader: measure t = time - start']), 100);
  expect(found).toMatchObject({ finished: 42, neverBegun: 58, unfinished: 58, waiting: 0, failed: 0, median: found.samples[20] });
});

test.each([
  ['waiting', ['let a = time', 'when false within 1ms: let b = time', 'measure t = b - a']],
  ['waiting', ['when false within 1ms: let b = time', 'measure t = b']],
  ['neverBegun', ['when false within 1ms: let a = time', 'let d = time - a', 'measure t = d']],
  ['neverBegun', ['unless true within 1ms: measure t = time']],
  ['failed', ['fail "Too early" if no leader', ...MEASURE]],
  ['failed', ['put x = 1 at 1', 'when answered: measure t = time']],
  ['finished', ['fail "Too early" if leader', ...MEASURE]],
])('a run is %s after %j', (outcome, steps) => {
  expect(distributionOf(text(steps), 1)[outcome]).toBe(1);
});

test('a run fails as soon as its client gives up, and finishes if the client retries', () => {
  const steps = ['when agreed: crash leader', 'put x = 1 at follower', 'let a = time', 'when answered: measure t = time - a'];
  const [once, again] = experimentOf(text(steps, 'compare:\n  once:\n  again: clientRetries 3\n'), 1).result.trials;
  expect(once).toMatchObject({ outcomes: ['failed'], bounds: [1_000], incidents: [{ code: 'request-failed' }] });
  expect(again.values[0]).toBeGreaterThan(1_000);
});

const TWO = 'compare:\n  "a": $wait = 5 ms; $n 2\n  "b: c": $wait = 1s; $n = 3; heartbeatTick 7\n';

test('variants set times and numbers, and have steps of their own', () => {
  const steps = ['after $wait: crash $n', '- only “b: c”: after $heartbeat: crash 5', ...MEASURE, 'measure down = count("down") * $n'];
  expect(valuesOf(text(steps, TWO))).toEqual([5, 2, 1_007, 6]);
});

test('a time without a unit stays microseconds, and fails in the runs that use it', () => {
  const { file, result } = experimentOf(text(MEASURE, 'cluster:\n  jitter: 9\ncompare:\n  a: latency 50\n  b: latency 0\n'), 1);
  expect(file.cluster.latency).toBe(50);
  expect(result.incidents).toMatchObject([
    { type: 'expectation', line: 3, runs: 2, hint: { en: expect.stringContaining('“jitter: 9ms”') } },
    { type: 'expectation', line: 5, runs: 1, hint: { en: expect.stringContaining('“latency: 50ms”') } },
  ]);
});

test.each([
  [text(['only "d": crash 1', ...MEASURE], TWO), 6, 'label “d”'],
  [text(['only "a": measure t = time'], TWO), 6, 'same measures'],
  [text(['crash $n', ...MEASURE], TWO), 3, 'uses “$wait”'],
  [text(['after $n: wait', ...MEASURE], TWO), 6, 'with a unit'],
  [text(['crash $n', ...MEASURE], 'compare:\n  a: $n 1\n  b:\n'), 6, '“b” does not set'],
  [text(MEASURE, 'compare:\n  a: flush-latency leader 100ms\n'), 3, 'only "LABEL": flush-latency'],
  [text(['expect value x = 1 on every']), 3, 'Unknown word “every”. Did you mean “all”?'],
  [text(['crash leadr']), 3, '“leader”'],
  [text(['crash every']), 3, 'is not a node'],
  [text(['mesure t = time']), 3, '“measure”'],
  [text(['measure t = tiem']), 3, '“time”'],
  [text(['when establised: wait']), 3, '“established”'],
  [text(['measure t = term > 1']), 3, 'number'],
  [text(['measure seed = 1']), 3, 'cannot be a name'],
  [text(['let term = term']), 3, 'cannot be a name'],
  [text(['let a = term', 'crash a']), 4, 'names a number'],
  [text([...MEASURE, ...MEASURE]), 4, 'twice'],
  [text(['after 9ms to 1ms: wait']), 3, 'shorter time first'],
  [text(['wait'], 'runs: 5\n'), 2, '“measure” step'],
  [text(MEASURE, 'runs: 100001\n'), 2, '100000'],
  [text(MEASURE, 'compare:\n'), 2, 'voters 3'],
  [text(MEASURE, 'compare:\n  "a": electionSpred 5\n'), 3, '“electionSpread”'],
  [text(MEASURE, 'cluster:\n  electionTick: 90\ncompare:\n  "a":\n  "b": heartbeatTick 90\n'), 6, 'larger than heartbeatTick'],
  [text(MEASURE, `compare:\n${Array.from({ length: 25 }, (_, i) => `  "${i}":\n`).join('')}`), 27, '24 variants'],
  [text(Array.from({ length: 17 }, (_, i) => `measure m${i} = 1`)), 19, '16 measures'],
  [text([...MEASURE, 'you "Go"', 'crash 1']), 4, 'single run'],
])('mistake %# gets its line and its cause', (source, line, cause) => {
  const { problems } = readScenarioFile(source);
  expect(problems.map((problem) => [problem.line, fileProblemText(EN, problem)])).toEqual([[line, expect.stringContaining(cause)]]);
});
