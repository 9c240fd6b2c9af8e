/** Bundles a benchmark with the source of a checkout and runs it. Every run has its own process, so no run warms up another. */
import { fork } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import type { Context, Figure } from './benchmark.ts';
import type { Benchmark } from './benchmarks.ts';

/** Runs the benchmark once per context and round. The order of the contexts is reversed every round. Returns figures by context and round. */
export async function measure(benchmark: Benchmark, contexts: readonly Context[], rounds: number): Promise<(readonly Figure[])[][]> {
  const sides = contexts.map((context) => {
    // Inside node_modules, so that the bundle finds the packages that it imports.
    const cache = join(context.root, 'node_modules', '.cache');
    mkdirSync(cache, { recursive: true });
    return { context, folder: mkdtempSync(join(cache, 'flotilla-bench-')), runs: [] as (readonly Figure[])[] };
  });
  try {
    for (const { context, folder } of sides) await bundle(context.root, benchmark.module ?? benchmark.name, folder);
    for (let round = 0; round < rounds; round++) {
      for (const { context, folder, runs } of round % 2 === 0 ? sides : sides.toReversed()) runs.push(await run(folder, context));
    }
    return sides.map(({ runs }) => runs);
  } finally {
    for (const { folder } of sides) rmSync(folder, { recursive: true, force: true });
  }
}

async function bundle(root: string, module: string, outDir: string): Promise<void> {
  const output = { entryFileNames: 'benchmark.mjs', codeSplitting: false };
  const ssr = join(root, 'bench', `${module}.ts`);
  await build({
    configFile: false,
    root,
    logLevel: 'silent',
    publicDir: false,
    build: { ssr, outDir, minify: false, sourcemap: 'inline', target: 'node26', rolldownOptions: { output } },
  });
}

function run(folder: string, context: Context): Promise<readonly Figure[]> {
  const args = [join(folder, 'benchmark.mjs'), JSON.stringify(context)];
  const child = fork(join(context.root, 'bench', 'child.mjs'), args, { cwd: context.root, execArgv: [], serialization: 'advanced' });
  return new Promise((resolve, reject) => {
    let figures: readonly Figure[] = [];
    child.on('message', (message) => (figures = message as Figure[]));
    child.on('error', reject);
    child.on('close', (code, signal) => {
      const invalid = figures.find(({ value }) => !Number.isFinite(value));
      if (code !== 0 || figures.length === 0)
        reject(new Error(`The benchmark in ${context.root} ended without figures (${signal ?? code}).`));
      else if (invalid !== undefined) reject(new Error(`"${invalid.label}" is ${invalid.value}.`));
      else resolve(figures);
    });
  });
}
