/** The cost of an experiment's runs, and the speed-up of the command on two threads. The threads run this module too. */
import { isMainThread } from 'node:worker_threads';
import { COMMAND } from '../src/cli/experiment.ts';
import { type ExperimentResult, readScenarioFile, runExperiment, type ScenarioFile } from '../src/library/scenario.ts';
import { Cluster, leaderOf } from '../src/library/sim.ts';
import { type Context, collectGarbage, cpuMillis, type Figure, figure } from './benchmark.ts';

type Algorithm = 'etcd' | 'paper';

function fileFor(algorithm: Algorithm): ScenarioFile {
  const read = readScenarioFile(`scenario: benchmark
cluster:
  algorithm: ${algorithm}
steps:
  when leader: let old = leader
  after 100ms: crash old
  when leader: measure end = step`);
  if (!read.ok) throw new Error('The benchmark has an invalid experiment.');
  return read.file;
}

const FILES = { etcd: fileFor('etcd'), paper: fileFor('paper') };

function experiment(algorithm: Algorithm, runs: number): ExperimentResult {
  return runExperiment(FILES[algorithm], { runs });
}

/** Plays the same runs through `flotilla/sim`, and returns the last step of each. */
function withLibrary(algorithm: Algorithm, runs: number): readonly number[] {
  return Array.from({ length: runs }, (_, index) => {
    const cluster = new Cluster({ algorithm, seed: index + 1 });
    const node = leaderOf(cluster.runUntil(leaderOf))?.id ?? 0;
    cluster.runFor(100_000);
    cluster.act({ type: 'crash', node });
    return cluster.runUntil(leaderOf).number;
  });
}

function cpuTime(work: () => unknown): number {
  const start = cpuMillis();
  work();
  return cpuMillis() - start;
}

/** The two sides alternate after a warm-up, so that compilation and load affect both alike. */
function againstLibrary(algorithm: Algorithm, runs: number): readonly Figure[] {
  const ends = experiment(algorithm, 10 * runs).trials.map(({ values }) => values[0]);
  if (ends.join() !== withLibrary(algorithm, 10 * runs).join()) throw new Error('The two sides play different runs.');
  const rounds = Array.from({ length: 21 }, () => cpuTime(() => experiment(algorithm, runs)) / cpuTime(() => withLibrary(algorithm, runs)));
  return [figure(`a run relative to flotilla/sim, ${algorithm}`, rounds.sort((a, b) => a - b)[10] ?? 0, 'times')];
}

function liveBytes(): number {
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

function atTenTimes(runs: number): readonly Figure[] {
  const first = cpuTime(() => experiment('paper', runs));
  const kept: ExperimentResult[] = [];
  const long = cpuTime(() => kept.push(experiment('paper', 10 * runs)));
  const short = (first + cpuTime(() => experiment('paper', runs))) / 2;
  const withResult = liveBytes();
  kept.length = 0;
  return [
    figure('ten times the runs', long / short, 'times'),
    figure('heap kept for each run', (withResult - liveBytes()) / (10 * runs), 'B'),
  ];
}

async function commandSeconds(runs: number, threads: number, root: string): Promise<{ readonly elapsed: number; readonly cpu: number }> {
  const [start, cpuStart] = [performance.now(), cpuMillis()];
  const args = ['figure-16-bottom', '--runs', `${runs}`, '--threads', `${threads}`];
  const code = await COMMAND.run(args, { say: () => undefined, complain: console.error }, { entry: import.meta.url, root });
  if (code !== 0) throw new Error(`The command exited with ${code}.`);
  return { elapsed: (performance.now() - start) / 1_000, cpu: (cpuMillis() - cpuStart) / 1_000 };
}

if (!isMainThread) void COMMAND.runThread?.();

export async function benchmark({ isSmoke, root }: Context): Promise<readonly Figure[]> {
  // These come first, so that neither starts with compiled code.
  const two = await commandSeconds(isSmoke ? 5 : 1_000, 2, root);
  const one = await commandSeconds(isSmoke ? 5 : 1_000, 1, root);
  return [
    figure('Figure 16, lower half, two threads, elapsed', two.elapsed, 's'),
    figure('its CPU time on two threads', two.cpu, 's'),
    figure('its CPU time on one thread', one.cpu, 's'),
    figure('two threads relative to one', one.elapsed / two.elapsed, 'times'),
    ...againstLibrary('paper', isSmoke ? 1 : 30),
    ...atTenTimes(isSmoke ? 1 : 200),
    ...againstLibrary('etcd', isSmoke ? 1 : 30),
  ];
}
