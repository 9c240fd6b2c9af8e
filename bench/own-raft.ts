/** Measures checking a user's Raft: passing, finding and shrinking each planted bug, and the sandbox against native code. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { median } from 'd3';
import { BUGS } from '#features/own-raft/bugs.testkit.ts';
import { connectedProgram } from '#features/own-raft/core/adapter/program-node.ts';
import { type CheckOptions, type CheckReport, check, finish } from '#features/own-raft/core/check/check.ts';
import { edited, native, REFERENCE } from '#features/own-raft/programs.testkit.ts';
import { openSandbox } from '#features/own-raft/sandbox/sandbox.ts';
import type { Program } from '#node';
import { type Context, cpuMillis, type Figure, figure } from './benchmark.ts';

function timed(program: Program, options: CheckOptions): CheckReport & { readonly millis: number } {
  const began = cpuMillis();
  return { ...finish(check(program, options)), millis: cpuMillis() - began };
}

export async function benchmark({ root, isSmoke }: Context): Promise<readonly Figure[]> {
  const wasm = readFileSync(createRequire(join(root, 'package.json')).resolve('@jitl/quickjs-wasmfile-release-sync/wasm'));
  const sandbox = await openSandbox(REFERENCE, new Uint8Array(wasm).buffer);
  if (sandbox.problem !== undefined) throw new Error(sandbox.problem.text);
  const options = isSmoke ? { runs: 1 } : {};
  const bugs = BUGS.slice(0, isSmoke ? 1 : undefined).map(([, , ...edits]) =>
    timed(native(edited(REFERENCE, ...edits)), { departures: 'stop' }),
  );
  const passing = timed(native(REFERENCE), options).millis;
  const sandboxed = timed(
    connectedProgram(() => sandbox.answer),
    options,
  ).millis;
  const steps = bugs.map(({ failure }) => failure?.retry.steps ?? Number.POSITIVE_INFINITY);
  const millis = bugs.map((bug) => bug.millis);
  const bounded = (bounds: Figure, most: number): Figure => ({ ...bounds, isFailure: !isSmoke && bounds.value > most });
  return [
    bounded(figure('steps of the reported run, median', median(steps) ?? 0), 20),
    bounded(figure('steps of the reported run, most', Math.max(...steps)), 100),
    figure('passing all stages natively: CPU time', passing, 'ms'),
    bounded(figure('the same in the sandbox, as a multiple', sandboxed / passing), 3),
    figure('finding and shrinking a bug, median: CPU time', median(millis) ?? 0, 'ms'),
    bounded(figure('finding and shrinking a bug, most: CPU time', Math.max(...millis), 'ms'), passing),
  ];
}
