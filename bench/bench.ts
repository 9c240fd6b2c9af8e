/** `npm run bench`: runs benchmarks, or compares them with another commit. options.ts has the help text. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Benchmark } from './benchmarks.ts';
import { buildPage, checkOut } from './builds.ts';
import { compareBuilds, compareViews } from './compare-playback.ts';
import { HELP, type Options, readOptions } from './options.ts';
import { figureRows, ratioRows, row } from './report.ts';
import { measure } from './runner.ts';

/** Prints the figures of one benchmark. `otherRoot`: the checkout of the other commit. Returns false if a bound is broken. */
async function report(benchmark: Benchmark, { against, runs, context }: Options, otherRoot: string): Promise<boolean> {
  console.log(`\n${benchmark.name}: ${benchmark.summary}`);
  const contexts = [context];
  if (against !== undefined) {
    const dist = 'dist' in against ? against.dist : join(otherRoot, 'dist');
    if (benchmark.name === 'playback') return compareBuilds(context.root, { label: against.label, dist }, runs, context.isSmoke);
    contexts.push(benchmark.target === 'page' ? { ...context, dist } : { ...context, root: otherRoot, dist });
    console.log(row('', against.label.slice(-15), 'this checkout', 'ratio', 'range'));
  }
  const [subject = [], reference] = await measure(benchmark, contexts, runs);
  console.log((reference === undefined ? figureRows(subject) : ratioRows(reference, subject)).join('\n'));
  return !subject.flat().some(({ isFailure }) => isFailure);
}

/** Returns false if a benchmark failed. The others still run. */
async function runAll(options: Options, otherRoot: string): Promise<boolean> {
  const { benchmarks, against, comparesViews, runs, context } = options;
  console.log(`Node ${process.version}, ${cpus().length} cores of ${cpus()[0]?.model.trim()}, load ${loadavg()[0]?.toFixed(1)}`);
  console.log(context.isSmoke ? 'Smoke run: the figures mean nothing.' : `Runs per benchmark: ${runs}. "--only NAME" runs one benchmark.`);
  const needsPage = benchmarks.some(({ target }) => target === 'page');
  if (needsPage || comparesViews) buildPage(context.root);
  if (against !== undefined && 'commit' in against) {
    console.log(`Checking out ${against.label}. Ratios are this checkout divided by that commit.`);
    checkOut(context.root, against.commit, otherRoot);
    if (needsPage) buildPage(otherRoot);
  }
  const failed: string[] = [];
  for (const benchmark of benchmarks) {
    const isValid = await report(benchmark, options, otherRoot).catch((error: Error) => console.error(error.message));
    if (!isValid) failed.push(benchmark.name);
  }
  if (comparesViews && !(await compareViews(context.root, runs, context.isSmoke))) failed.push('views');
  if (failed.length > 0) console.error(`\nFailed or not comparable: ${failed.join(', ')}`);
  return failed.length === 0;
}

async function main(): Promise<number> {
  let options: Options | undefined;
  try {
    options = readOptions(resolve('.'), process.argv.slice(2));
  } catch (error) {
    console.error(`${(error as Error).message}\nSee npm run bench -- --help.`);
    return 2;
  }
  if (options === undefined) {
    console.log(HELP);
    return 0;
  }
  const otherRoot = realpathSync(mkdtempSync(join(tmpdir(), 'flotilla-bench-')));
  try {
    return (await runAll(options, otherRoot)) ? 0 : 1;
  } catch (error) {
    console.error((error as Error).message);
    return 1;
  } finally {
    rmSync(otherRoot, { recursive: true, force: true });
  }
}

process.exitCode = await main();
