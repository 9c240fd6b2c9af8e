/** Plays built-in scenarios with their scenes. */

import { bookmarksOf, framesOfActs } from '#scenario';
import { RegionEvents, regionFrame } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { playedPreset, translatedBeats } from '#testkit/scenario/played-preset';
import { stopsOf } from './step.ts';
import { narratedRun } from './stories.testkit.ts';

/** Returns the run up to its last scene, and the stops of → from the first scene on. `run` is the first region's; `runAt` follows the steps. */
export function presetRun(id: string, language = 'en') {
  const { scenario } = playedPreset(id);
  const scenes = bookmarksOf(translatedBeats(id, language));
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
