/** A smoke run of every benchmark that needs a browser or the built page (the others: scripts/bench.test.ts). Nothing is timed. */
import { resolve } from 'node:path';
import { BENCHMARKS } from '../bench/benchmarks.ts';
import { readOptions } from '../bench/options.ts';
import { measure } from '../bench/runner.ts';
import { expect, test } from './support/test.ts';

const ROOT = resolve(import.meta.dirname, '..');

// The benchmark `logs-in-page` reads /proc.
const RUNNABLE = BENCHMARKS.filter(({ name, target }) => target !== 'node' && (name !== 'logs-in-page' || process.platform === 'linux'));

for (const benchmark of RUNNABLE) {
  test(`the benchmark ${benchmark.name} runs and gives figures`, async () => {
    const context = { ...readOptions(ROOT, ['--smoke'])!.context, dist: resolve(ROOT, process.env.E2E_DIST ?? 'dist') };
    const labels = (await measure(benchmark, [context], 1)).flat(2).map(({ label }) => label);
    expect(labels).not.toEqual([]);
    expect(labels).toEqual([...new Set(labels)]);
  });
}
