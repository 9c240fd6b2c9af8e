import { describe, expect, test } from 'vitest';
import { decodeLink, encodeLink, readExperiment } from '#scenario';
import { baseDelay, linkBetween, siteOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { printScenarioFile } from './print.ts';
import { readScenarioFile } from './read.ts';
import { runScenarioFile } from './run.ts';
import { tidyLine } from './tidy.ts';
import { readVersus } from './versus.ts';

const THREE = ['sites: East 1 2 | Central 3 4 | West 5', 'roundTrips: East <-> Central 20ms | 70ms', 'electionTick: 700'];
const section = (key, lines) => (lines.length === 0 ? [] : [`${key}:`, ...lines.map((line) => `  ${line}`)]);
const source = (options, steps = [], ...rest) =>
  ['scenario: test', ...section('cluster', options), ...rest, ...section('steps', steps), ''].join('\n');
const clusterOf = (...options) => readScenarioFile(source(options)).file.cluster;
const play = (...parts) => runScenarioFile(readScenarioFile(source(...parts)).file, WITH_PROGRAMS);
const commandsOf = (run) => run.scenario.acts.map(({ command }) => command);

describe('the options', () => {
  test('count the voters, and give each pair a round trip', () => {
    expect(clusterOf(...THREE)).toMatchObject({
      voters: 5,
      roundTrips: {
        inside: 1_000,
        between: [
          ['East', 'Central', 20_000],
          ['East', 'West', 70_000],
          ['Central', 'West', 70_000],
        ],
      },
    });
    expect(clusterOf(...THREE, 'learners: 1')).toMatchObject({ voters: 4, learners: 1 });
  });

  test.each([
    ['sites: east: 2, 1 | 北京 3', 'roundTrips: 北京 ⇄ EAST: 30 ms'],
    ['roundTrips: east<->北京 30ms | inside 1ms', 'sites: east 1 2|北京 3'],
  ])('may be written as “%s” and “%s”', (...options) => {
    expect(clusterOf(...options)).toEqual(clusterOf('sites: east 1 2 | 北京 3', 'roundTrips: 30ms'));
  });

  test.each([
    ['site-node-twice', '2', 'sites: A 2 | B 2 | C 1', 'roundTrips: 30ms'],
    ['site-missing', '1', 'sites: A 3 | B 2', 'roundTrips: 30ms'],
    ['site-missing', '4', 'sites: A 1 2 | B 3', 'roundTrips: 30ms', 'voters: 4'],
    ['site-form', '', 'sites: A 1 2 3', 'roundTrips: 30ms'],
    ['site-form', '', 'sites: A 1 | B 2 | C 3 | D 4 | E 5 | F 6', 'roundTrips: 30ms'],
    ['site-form', '', 'sites: New York 1 2 | B 3', 'roundTrips: 30ms'],
    ['site-name', '1st', 'sites: 1st 1 2 | B 3', 'roundTrips: 30ms'],
    ['site-name-twice', 'a', 'sites: A 1 2 | a 3', 'roundTrips: 30ms'],
    ['trip-missing', 'A <-> B', 'sites: A 1 2 | B 3'],
    ['trip-missing', 'B <-> C', 'roundTrips: A <-> B 5ms | C <-> A 9ms', 'sites: A 1 | B 2 | C 3'],
    ['trip-form', '', 'roundTrips: 30', 'sites: A 1 2 | B 3'],
    ['trip-form', '', 'roundTrips: A <-> A 30ms', 'sites: A 1 2 | B 3'],
    ['trip-twice', 'B <-> A 9ms', 'roundTrips: A <-> B 5ms | B <-> A 9ms', 'sites: A 1 2 | B 3'],
    ['needs', 'sites', 'roundTrips: 30ms'],
    ['site-latency', '', 'latency: 8ms', 'sites: A 1 2 | B 3', 'roundTrips: 30ms'],
    ['excludes', 'sites', 'regions: a on 1 2 3', 'sites: A 1 2 | B 3', 'roundTrips: 30ms'],
  ])('are refused as %s, naming “%s”, at the line “%s”', (kind, detail, ...options) => {
    expect(readScenarioFile(source(options)).problems).toMatchObject([{ line: 3, refusal: { kind, detail } }]);
  });

  test('suggest the site that a misspelt name means, in an option and in a step', () => {
    const problem = { code: 'unknown-site', found: 'Centrl', meant: 'Central' };
    expect(readScenarioFile(source([THREE[0], 'roundTrips: East <-> Centrl 20ms | 70ms'])).problems).toMatchObject([problem]);
    expect(readScenarioFile(source(THREE, ['crash site Centrl'])).problems).toMatchObject([problem]);
  });

  test('survive printing, a link and tidying', async () => {
    const { scenario } = play([...THREE.with(1, `${THREE[1]} | inside 0.4ms`)], ['when leader: crash site West']);
    expect(readScenarioFile(printScenarioFile({ scenario })).file.cluster).toEqual(scenario.cluster);
    const noPresets = () => undefined;
    expect(decodeLink(await encodeLink({ scenario, step: 0 }, noPresets), noPresets).value.scenario).toEqual(scenario);
    for (const line of [`  ${THREE[0]}`, `  ${THREE[1]}`, '  crash site West', 'versus: sites Leader 1 2 | Put 3 4 5'])
      expect(tidyLine(line)).toBe(line);
  });

  test('warn of a timeout that is too short for the distance', () => {
    expect(play(THREE).warnings).toEqual([]);
    expect(play([THREE[0], 'roundTrips: 80ms']).warnings).toMatchObject([{ reason: 'short-timeout' }]);
  });
});

describe('a run', () => {
  test('has half of the round trip on a link, and a tenth of that as jitter', () => {
    const cluster = clusterOf(...THREE);
    expect([2, 3, 5].map((to) => baseDelay(cluster, 1, to))).toEqual([
      { latency: 500, jitter: 50 },
      { latency: 10_000, jitter: 1_000 },
      { latency: 35_000, jitter: 3_500 },
    ]);
  });

  test('returns to the round trips when it is healed', () => {
    const { frames } = play(THREE, ['link 1 <-> 5 latency 8ms', 'isolate site East', 'heal', 'when established: wait']);
    expect(linkBetween(frames.find(({ links }) => links.length > 0).links, 1, 5).latency).toBe(8_000);
    expect(frames.at(-1).links).toEqual([]);
    const far = frames.flatMap(({ flights }) => flights).filter(({ message }) => message.from === 5 || message.to === 5);
    expect(Math.min(...far.map(({ due, sentAt }) => due - sentAt))).toBeGreaterThanOrEqual(35_000);
  });

  test('expands the steps of a site, and keeps earlier cuts', () => {
    const run = play(THREE, ['crash 1', 'crash site east', 'restart site East', 'isolate site West', 'isolate site Central']);
    expect(commandsOf(run).slice(0, 5)).toEqual([
      { type: 'crash', node: 1 },
      { type: 'crash', node: 2 },
      { type: 'restart', node: 1 },
      { type: 'restart', node: 2 },
      { type: 'partition', groups: [[5], [1, 2, 3, 4]] },
    ]);
    const open = [1, 2, 3, 4, 5].flatMap((from) =>
      [1, 2, 3, 4, 5].flatMap((to) => (from < to && !linkBetween(run.frames.at(-1).links, from, to)?.cut ? `${from}${to}` : [])),
    );
    expect(open).toEqual(['12', '34']);
  });

  test('gives unlisted nodes to the sites in turn, the smallest first', () => {
    const cluster = clusterOf(...THREE);
    expect([6, 7, 8, 9].map((id) => siteOf(cluster, id).name)).toEqual(['West', 'East', 'Central', 'West']);
  });

  test.each([
    ['etcd', ['etcd: on'], [], []],
    ['the paper’s algorithm', ['algorithm: paper'], [], []],
    ['a learner', ['learners: 1'], [], []],
    ['given logs', [], section('logs', ['1: 1 1', '2: 1 1', '3: 1', '4: 1', '5: 1']), []],
    ['a node that joins later', ['voters: 4'], [], ['when agreed: add-machine', 'conf-change at leader add 5', 'past 1s: wait']],
  ])('with %s commits across the sites', (_, options, logs, before) => {
    const steps = [...before, 'when established: put x = 1 at leader', 'expect value x = 1 on all within 5s'];
    const { trouble, expectations, frames } = play([...THREE, ...options], steps, ...logs);
    expect([trouble, expectations.map(({ ok }) => ok)]).toEqual([undefined, [true]]);
    const { askedAt, endedAt } = frames.at(-1).calls.findLast(({ op }) => op?.type === 'put');
    expect(endedAt - askedAt).toBeGreaterThan(20_000);
  });
});

describe('a second run or a variant', () => {
  const scenarioOf = (...steps) => play(THREE, steps).scenario;

  test('changes the round trips, and inherits those that fewer sites need', () => {
    const tripsOf = (text) => readVersus(text, scenarioOf()).versus.cluster.roundTrips.between;
    expect(tripsOf('roundTrips 5ms').map(([, , time]) => time)).toEqual([5_000, 5_000, 5_000]);
    expect(tripsOf('sites East 1 2 3 | West 4 5')).toEqual([['East', 'West', 70_000]]);
    const variants = section('compare', ['"three":', '"two": sites East 1 2 | Central 3']);
    const { file } = readExperiment(source(THREE, ['when leader: measure elected = time'], 'runs: 1', ...variants));
    expect(file.experiment.variants[1].cluster).toMatchObject({ voters: 3, roundTrips: { between: [['East', 'Central', 20_000]] } });
  });

  test.each(['crash', 'isolate'])('is refused if it would %s only a part of a site', (verb) => {
    const first = scenarioOf(`${verb} site East`);
    expect(readVersus('sites East 1 2 3 | West 4 5', first).problem).toMatchObject({ code: 'versus-site', found: 'East' });
    expect(readVersus('sites East 1 2 | West 3 4 5', first).ok).toBe(true);
  });
});
