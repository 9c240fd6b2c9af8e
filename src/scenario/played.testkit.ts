/**
 * Presets and runs by chance, as many tests look at them. One process goes through many files of tests: it plays each run once and keeps its
 * frames, which are values.
 */

import type { FrameNumber, LocalRun } from '#sim';
import { framesOfActs } from './frames-of-acts.ts';
import { presetSource } from './presets/library.ts';
import { WITH_PROGRAMS } from './programs.testkit.ts';
import { replay, type ScenarioRun } from './run.ts';
import type { Scenario } from './scenario.ts';

/** Frames after the last act, and in all: as many as most tests want, so that few runs are played again to go on. */
const AFTERWARDS = 300;
const IN_ALL = 800;
const runs = new Map<string, { readonly upTo: FrameNumber; readonly frames: ScenarioRun['frames']; readonly live: LocalRun | undefined }>();

/** What `runScenario` gives; for whoever only looks at the frames. */
export function playedOnce(scenario: Scenario, upTo: FrameNumber = framesOfActs(scenario)): Pick<ScenarioRun, 'frames' | 'last'> {
  const key = JSON.stringify(scenario);
  let run = runs.get(key);
  if (run === undefined || run.upTo < upTo) {
    const most = Math.max(upTo, framesOfActs(scenario) + AFTERWARDS, IN_ALL);
    const played = run?.live ?? replay(scenario, most, WITH_PROGRAMS);
    played.runTo(most);
    // Tests want a preset at several lengths, so its machines are kept and can continue. Other runs keep only their frames.
    run = { upTo: most, frames: played.frames, live: presetSource(scenario.name) && played };
    runs.set(key, run);
  }
  const frames = run.frames.slice(0, upTo + 1);
  return { frames, last: frames.at(-1) as ScenarioRun['last'] };
}
