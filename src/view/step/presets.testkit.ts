/** Plays built-in scenarios with their scenes. */

import { bookmarksOf, framesOfActs, playPresetBeats, presetScenario } from '#scenario';
import { RegionEvents, regionFrame } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { stopsOf } from './step.ts';
import { narratedRun } from './stories.testkit.ts';

/** Returns the run up to its last scene, and the stops of → from the first scene on. `run` is the first region's; `runAt` follows the steps. */
export function presetRun(id: string, language = 'en') {
  const playing = playPresetBeats(id, presetScenario(id, undefined, WITH_PROGRAMS)?.seed ?? 1, language, WITH_PROGRAMS);
  let result = playing.next();
  while (!result.done) result = playing.next();
  if (result.value === undefined) throw new Error(`There is no preset ${id}.`);
  const { scenario, beats } = result.value;
  const scenes = bookmarksOf(beats);
  const last = scenes.at(-1)?.frame ?? 0;
  const { frames } = playedOnce(scenario, Math.max(last, framesOfActs(scenario)));
  const story = scenario.cluster.regions.length === 0 ? undefined : new RegionEvents(scenario.cluster).extend(frames);
  const runs = [];
  const runOf = (region) => {
    runs[region] ??= {
      ...narratedRun(
        scenario.cluster,
        frames.map((frame) => regionFrame(frame, region)),
      ),
      scenes,
      ...(story && { stopEvents: () => story }),
    };
    return runs[region];
  };
  const run = runOf(1);
  const runAt = (step) => runOf(story?.regionAt(step, scenes) ?? 1);
  const stops = [scenes[0]?.frame ?? 0];
  for (let stop = stops[0]; stop < last; stops.push(stop)) stop = stopsOf(run).after(stop);
  return { run, runAt, scenes, last, stops };
}
