/** Plays built-in scenarios with their scenes. */

import { bookmarksOf, framesOfActs, playPresetBeats, presetScenario } from '#scenario';
import { regionFrame } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { stopsOf } from './step.ts';
import { narratedRun } from './stories.testkit.ts';

/** Returns the run up to its last scene, as the first region sees it, and the stops of → from the first scene on. */
export function presetRun(id: string, language = 'en') {
  const playing = playPresetBeats(id, presetScenario(id, undefined, WITH_PROGRAMS)?.seed ?? 1, language, WITH_PROGRAMS);
  let result = playing.next();
  while (!result.done) result = playing.next();
  if (result.value === undefined) throw new Error(`There is no preset ${id}.`);
  const { scenario, beats } = result.value;
  const scenes = bookmarksOf(beats);
  const last = scenes.at(-1)?.frame ?? 0;
  const { frames } = playedOnce(scenario, Math.max(last, framesOfActs(scenario)));
  const seen = frames.map((frame) => (frame.regions === undefined ? frame : regionFrame(frame, 1)));
  const run = { ...narratedRun(scenario.cluster, seen), scenes };
  const stops = [scenes[0]?.frame ?? 0];
  for (let stop = stops[0]; stop < last; stops.push(stop)) stop = stopsOf(run).after(stop);
  return { run, scenes, last, stops };
}
