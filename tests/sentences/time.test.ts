/** The parts of every latency and outage add up, the claims about them are true, and Compare finds slowdowns but not luck. */
import { describe, expect, test } from 'vitest';
import { readScenarioFile, readVersus, runScenarioFile } from '#scenario';
import { Alignment } from '#sim';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { EN } from '#view/text';
import { playComparison } from '../../src/cli/compared-runs.ts';
import { outagesClaim, took } from '../../src/view/narrator/find/time.ts';
import { tellComparison } from '../../src/view/narrator/tell-comparison.ts';
import { withScenes } from '../../src/view/narrator/tests/demonstrations.testkit.ts';
import { Words } from '../../src/view/narrator/words/words.ts';
import { narratedRun } from '../../src/view/step/stories.testkit.ts';
import { pathOf } from '../../src/view/summary/request-path.ts';
import { fateAt } from '../../src/view/summary/request-record.ts';
import { totalOf } from '../../src/view/summary/shares.ts';
import { outagesBetween, outagesOf, steadyWritesOf, summarize } from '../../src/view/summary/summary.ts';
import { milliseconds } from '../../src/view/text/duration.ts';
import { apportioned } from '../../src/view/text/rounded-parts.ts';
import { Evidence } from './evidence.testkit.ts';
import { sceneOutcomes } from './scenes.testkit.ts';
import { timedRun } from './timed-runs.testkit.ts';
import { problemsOfOutcome, tellBothRuns, untrueClaims, untrueComparison } from './verify.testkit.ts';

const FIRST_SEED = Number(process.env.FLOTILLA_FIRST_SEED ?? 0);
const seeds = (all, sample) => Array.from({ length: sampleSize(all, sample) }, (_, offset) => FIRST_SEED + offset + 1);

function expectToFill(parts, start, length, context) {
  expect(
    parts.map((part) => part.start),
    context,
  ).toEqual(parts.map((_, position) => start + totalOf(parts.slice(0, position))));
  expect(totalOf(parts), context).toBe(length);
  expect(`${totalOf(apportioned(parts)) / 1_000} ms`, context).toBe(milliseconds(length));
}

test('the parts of each request and outage follow one another, add up, and agree with the frames', () => {
  const kinds = new Set();
  for (const seed of seeds(280, 42)) {
    const { run, world } = timedRun(seed);
    const { number: last, time } = world.head;
    const own = summarize(run, 0, last).requests;
    const steady = steadyWritesOf(run, last).all.map((record) => fateAt(record, world.head));
    for (const request of [...own, ...steady].filter(({ answered }) => answered?.latency !== undefined)) {
      const path = pathOf(run, request);
      expectToFill(path, run.frame(request.frame).time, request.answered.latency, `seed ${seed}, step ${request.frame}`);
      for (const { kind } of path) kinds.add(kind);
    }
    const outages = outagesBetween(run, 0, last);
    for (const { parts, start, length } of outages) expectToFill(parts, start.time, length, `seed ${seed}, step ${start.frame}`);
    for (const { kind } of outages.flatMap(({ parts }) => parts)) kinds.add(kind);
    expect(outagesOf(run, last).totalAt(last, time)).toBe(totalOf(outages));
    const claims = [outagesClaim(outages), ...own.flatMap((request) => took({ run }, request) ?? [])];
    expect(untrueClaims(new Evidence(run, 0, last), claims), `seed ${seed}`).toEqual([]);
  }
  const ofRequests = ['network', 'disk', 'apply', 'paused', 'unsent', 'retry', 'outage'];
  expect([...kinds]).toEqual(
    expect.arrayContaining([...ofRequests, 'no-majority', 'transfer', 'stall', 'timeout', 'election', 'first-commit']),
  );
});

test('the scenes of runs with slow links and disks are true', () => {
  for (const seed of seeds(140, 14)) {
    const run = withScenes(timedRun(seed));
    expect(
      sceneOutcomes(run).flatMap((outcome) => problemsOfOutcome(run, outcome)),
      `seed ${seed}`,
    ).toEqual([]);
  }
});

function play(seed, options, steps) {
  const lines = [
    'scenario: test',
    `seed: ${seed}`,
    'cluster:',
    ...options.map((line) => `  ${line}`),
    'steps:',
    ...steps.map((line) => `  ${line}`),
  ];
  const played = runScenarioFile(readScenarioFile(lines.join('\n')).file, WITH_PROGRAMS);
  return { ...played, run: narratedRun(played.scenario.cluster, played.frames), last: played.frames.length - 1 };
}

test('the outage after a crash is the downtime that an experiment measures', () => {
  const steps = [
    'when established: wait',
    'after 100ms: let before = establishedTerm',
    'crash leader',
    'when establishedTerm > before: wait',
  ];
  for (const seed of seeds(40, 10)) {
    const { run, frames, last } = play(seed, [`voters: ${seed % 2 === 0 ? 3 : 5}`], steps);
    const crash = frames.find(({ event }) => event.command?.type === 'crash');
    expect(outagesBetween(run, 0, last)).toMatchObject([{ end: last, length: frames[last].time - crash.time }]);
  }
});

describe('in a comparison', () => {
  const THREE = ['voters: 3', 'firstTimeouts: 155 295 295'];
  const WRITES = ['at 1s: put x = 1 at leader', 'at 1500ms: put x = 2 at 2', 'at 2s: get x at 3', 'at 2500ms: wait'];
  const STEADY = ['at 500ms: write-every 60ms', 'at 2500ms: wait'];
  const FAILOVER = ['at 1s: crash 1', 'at 6s: wait'];
  const STORIES = [
    [THREE, WRITES],
    [THREE, STEADY],
    [THREE, FAILOVER],
    [
      ['firstTimeouts: 155 295 295 295 295', 'preVote: on', 'checkQuorum: on'],
      [STEADY[0], 'at 1s: crash 1', 'at 3s: wait'],
    ],
    [
      ['voters: 3', 'jitter: 0.2ms'],
      ['at 1s: put x = 1 at 1', 'at 1500ms: put x = 2 at 2', 'at 2s: wait'],
    ],
    [[...THREE, 'jitter: 30ms'], STEADY],
    [[...THREE, 'loss: 50', 'clientRetries: 2'], WRITES],
    [['voters: 3'], ['at 1s: flush-latency 1 60ms', 'at 1200ms: put x = 1 at leader', 'at 2s: wait']],
    [THREE, [STEADY[0], 'at 1s: transfer-leader 1 to 2', 'at 2s: wait']],
    [[...THREE, 'algorithm: paper'], WRITES],
    [[...THREE, 'asyncStorageWrites: on'], STEADY],
  ];

  async function timeContrastOf(first, change) {
    const comparison = tellBothRuns(await playComparison(first, readVersus(change, first.scenario).versus));
    expect(untrueComparison(comparison)).toEqual([]);
    return comparison.contrast?.role === 'other-time' ? comparison.contrast : undefined;
  }

  test.each(STORIES)('luck is no difference in time: %j, %j', (options, steps) => {
    const all = seeds(14, 3).map((seed) => play(seed, options, steps));
    for (const pair of all.flatMap((first, position) => all.slice(position + 1).map((second) => [first, second]))) {
      const runs = pair.map(({ run }) => run);
      const alignment = new Alignment(
        pair.map(({ run, last }) => ({ frame: run.frame, head: () => last })),
        [],
      );
      const { rows } = tellComparison(
        { runs, alignment, commands: 'same' },
        pair.map(({ last }) => last),
        runs.map((run) => new Words(run, EN)),
      );
      const ofTime = rows.filter(({ kind }) => ['outage', 'latency', 'start'].includes(kind));
      expect(ofTime, `seeds ${pair.map(({ scenario }) => scenario.seed)}`).toEqual([]);
    }
  });

  test.each([[WRITES], [STEADY]])('more jitter is no difference in time: %j', async (steps) => {
    for (const seed of seeds(14, 2))
      for (const jitter of [0, 1, 10, 20, 40]) expect(await timeContrastOf(play(seed, THREE, steps), `jitter ${jitter}ms`)).toBeUndefined();
  });

  test.each([
    ['latency 20ms', WRITES, 'latency'],
    ['latency 50ms', STEADY, 'latency'],
    ['flushLatency 30ms', WRITES, 'latency'],
    ['flushLatency 30ms', STEADY, 'latency'],
    ['electionTick 700', FAILOVER, 'outage'],
  ])('“%s” is found in %j', async (change, steps, subject) => {
    for (const seed of seeds(14, 2))
      expect(await timeContrastOf(play(seed, THREE, steps), change), `seed ${seed}`).toMatchObject({ subject, side: 1 });
  });

  test('a longer timeout delays the first leader, which is no outage', async () => {
    const contrast = await timeContrastOf(play(1, ['voters: 3'], ['at 3s: wait']), 'electionTick 1000');
    expect(contrast).toMatchObject({ subject: 'start', side: 1 });
  });
});
