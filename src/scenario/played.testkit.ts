/**
 * Presets and runs by chance, as many tests look at them. One process goes through many files of tests: it plays each run once and keeps its
 * frames, which are values.
 */

import type { FrameNumber } from '#sim';
import { framesOfActs } from './frames-of-acts.ts';
import { WITH_PROGRAMS } from './programs.testkit.ts';
import { runScenario, type ScenarioRun } from './run.ts';
import type { Scenario } from './scenario.ts';

/** Frames after the last act, and in all: as many as most tests want, so that few runs are played again to go on. */
const AFTERWARDS = 300;
const IN_ALL = 800;
const runs = new Map<string, { readonly upTo: FrameNumber; readonly frames: ScenarioRun['frames'] }>();

/** What `runScenario` gives; for whoever only looks at the frames. */
export function playedOnce(scenario: Scenario, upTo: FrameNumber = framesOfActs(scenario)): Pick<ScenarioRun, 'frames' | 'last'> {
  const key = JSON.stringify(scenario);
  let run = runs.get(key);
  if (run === undefined || run.upTo < upTo) {
    const most = Math.max(upTo, framesOfActs(scenario) + AFTERWARDS, IN_ALL);
    run = { upTo: most, frames: runScenario(scenario, most, WITH_PROGRAMS).frames };
    runs.set(key, run);
  }
  const frames = run.frames.slice(0, upTo + 1);
  return { frames, last: frames.at(-1) as ScenarioRun['last'] };
}
