/** Replays the runs of each question, and checks from the nodes' logs and roles that the measured thing happened. */
import { describe, expect, test } from 'vitest';
import { fileOfTrial, runScenarioFile } from '#scenario';
import { DEFAULT_SETUP, entryAt } from '#sim';
import { experimentOf } from '#testkit/scenario/experiment/experiment';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { EXPERIMENTS_EN } from '../text/en.ts';
import { assumptionsOf } from './assumptions.ts';
import { questionSource, valueProblem, withComparison } from './questions.ts';

function ask(question, option, values, runs, cluster = DEFAULT_SETUP) {
  return experimentOf(withComparison(questionSource(question, cluster, EXPERIMENTS_EN), cluster, option, values, EXPERIMENTS_EN), runs);
}

const leads = (node) => node.health === 'up' && node.state === 'StateLeader';
const committed = (node) => Array.from({ length: node.commit }, (_, at) => entryAt(node.log, at + 1));
const hasCommittedWrite = ({ nodes }) => nodes.some((node) => committed(node).some((entry) => entry?.data?.length > 0));
const millis = (from, to) => (to.time - from.time) / 1_000;

describe.each([
  ['etcd', 'loss', 40],
  ['etcd', 'flushLatency', 100],
  ['etcd', 'latency', 100],
  ['paper', 'loss', 30],
])('%s with %s %i', (algorithm, option, setting) => {
  function replays(question, runs) {
    const { file, result } = ask(question, option, [setting], runs, { ...DEFAULT_SETUP, ...(algorithm === 'paper' && { algorithm }) });
    expect(result.measures[0].variants[0].finished).toBeGreaterThan(runs / 2);
    return result.trials.map((trial) => {
      const { frames, measures } = runScenarioFile(fileOfTrial(file, trial), WITH_PROGRAMS);
      return { frames, value: trial.values[0], start: frames[measures[0].from] };
    });
  }

  test('the first election ends with the first leader', () => {
    for (const { frames, value } of replays('election', 8)) expect(value).toBe(frames.find(({ nodes }) => nodes.some(leads)).time / 1_000);
  });

  test('an outage lasts from the crash of a leader until a later one works', () => {
    const works = (node, _, nodes) =>
      algorithm === 'paper'
        ? nodes.filter(({ lead, term }) => lead === node.id && term === node.term).length >= 3
        : committed(node).at(-1)?.term === node.term;
    for (const { frames, value, start } of replays('crash', 8)) {
      const old = frames[start.number - 1].nodes[start.event.node - 1];
      const end = frames.slice(start.number).find(({ nodes }) => nodes.filter(works).some((node) => leads(node) && node.term > old.term));
      expect([start.event.command.type, leads(old), value]).toEqual(['crash', true, millis(start, end)]);
    }
  });

  test('a write has a value exactly if its entry is committed', () => {
    for (const { frames, value, start } of replays('write', 16)) {
      const end = frames.find(hasCommittedWrite);
      expect(value).toBe(end === undefined ? null : millis(start, end));
    }
  });

  test('needless elections are the later terms with a candidate, while all nodes run', () => {
    for (const { frames, value } of replays('needless', 2)) {
      const terms = frames.flatMap(({ facts }) =>
        facts.flatMap(({ type, term }) => (type === 'BecameCandidate' && term > 1 ? [term] : [])),
      );
      expect([value, frames.at(-1).nodes.every(({ health }) => health === 'up')]).toEqual([new Set(terms).size, true]);
    }
  });
});

test.each([
  ['latency', 120],
  ['flushLatency', 200],
])('a %s of %i ms causes needless elections', (option, value) => {
  expect(ask('needless', option, [value], 2).result.measures[0].variants[0].median.value).toBeGreaterThan(5);
});

test('a lost write counts as failed, with its reason', () => {
  const { measures, incidents } = ask('write', 'loss', [40], 40).result;
  expect(incidents).toMatchObject([{ code: 'failed', found: EXPERIMENTS_EN.lostWrite, runs: measures[0].variants[0].failed }]);
});

test('the crash is spread over the heartbeat interval of each variant, whose ticks wait for the disk', () => {
  const { variants } = ask('crash', 'electionTick', [150, 5_000], 1).file.experiment;
  expect(variants.map(({ steps, cluster }) => [steps[1].moment.upTo, cluster.ticksWaitForDisk])).toEqual([
    [50_000, true],
    [1_666_000, true],
  ]);
});

test.each([
  ['electionTick', 1, 2, 'The minimum is 2 ms'],
  ['electionSpread', 2.5, 1, 'tick, which is 1 ms'],
  ['heartbeatTick', 150, 149, 'election timeout, 150 ms'],
  ['loss', 150, 100, '0 to 100%'],
  ['loss', 0.01, 0.3, 'steps of 0.1%'],
])('%s %d is refused in the units of the menu, and %d is accepted', (option, bad, good, reason) => {
  expect(valueProblem(option, bad, DEFAULT_SETUP, EXPERIMENTS_EN)).toContain(reason);
  expect(valueProblem(option, good, DEFAULT_SETUP, EXPERIMENTS_EN)).toBeUndefined();
  expect(() => ask('election', option, [bad], 1)).toThrow();
  expect(() => ask('election', option, [good], 1)).not.toThrow();
});

test('the assumptions name the jitter that is added to a compared latency', () => {
  const assumptions = (option) => assumptionsOf(ask('election', option, [1, 10], 1).file, EXPERIMENTS_EN);
  expect(assumptions('latency')).toContain('a random 0–6 ms added to each one-way latency');
  expect(assumptions('flushLatency')).toContain('a random 0–1 ms added to each disk sync');
  expect(assumptions('loss')).not.toContain('added');
});

test('a cluster of the paper that could take snapshots can be compared with etcd’s core', () => {
  const { result } = ask('election', 'algorithm', [], 1, { ...DEFAULT_SETUP, algorithm: 'paper', snapshots: true, snapshotEvery: 0 });
  expect(result.measures[0].variants.map(({ finished }) => finished)).toEqual([1, 1]);
});
