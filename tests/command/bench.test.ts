/** The benchmark command, and a smoke run of every benchmark that needs no browser. Nothing is timed. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { figure } from '../../bench/benchmark.ts';
import { BENCHMARKS } from '../../bench/benchmarks.ts';
import { readOptions } from '../../bench/options.ts';
import { figureRows, ratioRows } from '../../bench/report.ts';
import { measure } from '../../bench/runner.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const namesFor = (...args: string[]) => readOptions(ROOT, args)?.benchmarks.map(({ name }) => name);
const bench = (...args: string[]) =>
  spawnSync(process.execPath, ['scripts/run.mjs', 'bench/bench.ts', ...args], { cwd: ROOT, encoding: 'utf8' });
const cellsOf = (rows: readonly string[]) => rows.map((row) => row.trim().split(/ {2,}/));

test.each(BENCHMARKS.filter(({ target }) => target === 'node'))('$name runs and gives figures with distinct labels', async (benchmark) => {
  const { context } = readOptions(ROOT, ['--smoke']) ?? expect.unreachable();
  const labels = (await measure(benchmark, [context], 1)).flat(2).map(({ label }) => label);
  expect(labels).not.toEqual([]);
  expect(labels).toEqual([...new Set(labels)]);
});

test('options choose the benchmarks', () => {
  expect(namesFor()).toEqual(BENCHMARKS.filter(({ isLong }) => !isLong).map(({ name }) => name));
  expect(namesFor('--only', 'seek', '--only=core')).toEqual(['seek', 'core']);
  expect(namesFor('--soak', '3', '--logs')).toEqual(['soak', 'logs-in-page']);
  expect(namesFor('--views')).toEqual([]);
  expect(namesFor('--help')).toBeUndefined();
  expect(readOptions(ROOT, ['--links', '7', '--from', '20'])?.context).toMatchObject({ links: 7, firstLink: 20 });
});

test.each([
  ['--only nothing', 'no benchmark "nothing"'],
  ['--only', '--only'],
  ['core', "'core'"],
  ['--quick', "'--quick'"],
  ['--runs 0', '--runs needs a positive whole number'],
  ['--links 3M', '--links needs a positive whole number'],
  ['--soak=', '--soak needs a positive whole number'],
  ['--only core --from 5', '--from needs the benchmark "links"'],
  ['--smoke --links 5', '--smoke sets the sizes'],
  ['--against no-such-commit', 'neither a commit nor the dist folder'],
])('%s is an error', (args, message) => {
  expect(() => readOptions(ROOT, args.split(' '))).toThrow(message);
});

test('a bad argument gives exit code 2 and runs nothing', () => {
  expect(bench('--only', 'nothing')).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining('no benchmark') });
});

test('a ratio is the median over pairs of runs, and is omitted where it is undefined', () => {
  const reference = [10, 20, 40].map((value) => [figure('time', value, 'ms'), figure('failures', 0)]);
  const subject = [5, 40, 30].map((value) => [figure('time', value, 'ms'), figure('failures', 0), figure('new', 1)]);
  expect(cellsOf(ratioRows(reference, subject))).toEqual([
    ['time', '20 ms', '30 ms', '0.75', '0.50-2.00'],
    ['failures', '0', '0', '-', '-'],
    ['new', '-', '1', '-', '-'],
  ]);
  expect(cellsOf(figureRows(reference.slice(0, 2)))[0]).toEqual(['time', '15 ms']);
});

test.skipIf(!existsSync(resolve(ROOT, '.git')))('--against checks out a commit and prints ratios', () => {
  const { stdout, stderr, status } = bench('--against', 'HEAD', '--only', 'scale', '--smoke', '--runs', '2');
  expect(status, stderr).toBe(0);
  expect(stdout).toMatch(/^ {2}5 nodes, 3,000 events: commit index +(\d+) +\1 +1\.00 +1\.00-1\.00$/m);
});

test('the help lists every benchmark, and the performance page describes only such', () => {
  const names = BENCHMARKS.map(({ name }) => name);
  const help = bench('--help').stdout.split(/[\s,]+/);
  expect(names.filter((name) => !help.includes(name))).toEqual([]);
  const described = readFileSync(resolve(ROOT, 'docs/performance.md'), 'utf8').match(/(?<=^`)[a-z-]+(?=`)/gm);
  expect(described.filter((name) => !names.includes(name))).toEqual([]);
});
