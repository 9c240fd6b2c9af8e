/**
 * Before the browser tests: plays every preset and 200 random scenarios in Node, and hands the browser their hashes. A run that comes
 * out otherwise there is not the same run.
 */

import type { TestProject } from 'vitest/node';
import { PRESETS, presetScenario, runScenario, type Scenario } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { randomScenario } from '#testkit/scenario/sample/random';

/** Frames of each run; and an earlier place, as far as random runs go on real workers (each of their events is a round trip). */
const LONG = 400;
const SHORT = 120;
const RANDOM = 200;

export interface KnownRun {
  /** A preset's id, or the seed of a random scenario. */
  readonly scenario: string | number;
  /** As far as it goes on workers. */
  readonly onWorkers: { readonly frame: number; readonly hash: number };
  readonly long: { readonly frame: number; readonly hash: number };
}

declare module 'vitest' {
  export interface ProvidedContext {
    knownRuns: readonly KnownRun[];
  }
}

export async function setup(project: TestProject): Promise<void> {
  const seeds = Array.from({ length: RANDOM }, (_, i) => i + 1);
  const presets = PRESETS.map(({ id }) => known(id, presetScenario(id, undefined, WITH_PROGRAMS) as Scenario, LONG));
  project.provide('knownRuns', [...presets, ...seeds.map((seed) => known(seed, randomScenario(seed), SHORT))]);
}

function known(scenario: string | number, played: Scenario, onWorkers: number): KnownRun {
  const { frames, last } = runScenario(played, LONG, WITH_PROGRAMS);
  const early = frames[Math.min(onWorkers, last.number)] ?? last;
  return {
    scenario,
    onWorkers: { frame: early.number, hash: early.hash },
    long: { frame: last.number, hash: last.hash },
  };
}
