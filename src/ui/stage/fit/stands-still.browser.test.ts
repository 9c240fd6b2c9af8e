/**
 * From one stop to the next, nothing on the stage moves unless the sides change, or a member, an index or a named entry needs room.
 * The step's subject is always in sight.
 */

import { expect, test } from 'vitest';
import { bookmarksOf, presetScenario, runScenario } from '#scenario';
import { Moments } from '#sim';
import { sampleSize } from '#testkit/sample';
import { playPresetBeats } from '#testkit/scenario/presets/beats';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { NARRATOR } from '#view/narrator/step';
import { stepAt, stopsOf } from '#view/step';
import { mountStage } from './mount.testkit.ts';
import { movedBetween, readPlaces } from './places.testkit.ts';
import { LAPTOP, NARROW_PROJECTOR, PHONE } from './screens.testkit.ts';
import { hiddenSubjects, markedSubjects } from './subjects.testkit.ts';

const SCREENS = [LAPTOP, NARROW_PROJECTOR, PHONE];
const SCENARIOS = ['paper-figure-8', 'leader-crash', 'read-index', 'figure-11'];

/** Returns a preset's run, and its stops from the first scene to the last. */
function presetRun(id: string) {
  const playing = playPresetBeats(id, presetScenario(id, undefined, WITH_PROGRAMS).seed, 'en', WITH_PROGRAMS);
  let result = playing.next();
  while (!result.done) result = playing.next();
  const { scenario, beats } = result.value;
  const scenes = bookmarksOf(beats);
  const last = scenes.at(-1).frame;
  const { frames } = runScenario(scenario, last, WITH_PROGRAMS);
  const moments = new Moments(scenario.cluster);
  for (const frame of frames.slice(1)) moments.add(frames[frame.number - 1], frame);
  const run = {
    frame: (number) => frames[number],
    keyEvents: () => moments.keyEvents,
    narrator: NARRATOR,
    moments: () => moments.all(),
    setup: () => scenario.cluster,
    scenes,
  };
  const stops = [scenes[0].frame];
  while (stops.at(-1) < last) stops.push(stopsOf(run).after(stops.at(-1)));
  return { run, stops, scenario };
}

/** True if the columns of progress and values have given all their room to the entries, as they do for a step that names several. */
function showsOnlyEntries(stage) {
  const titles = stage.visible('[aria-rowindex="1"] > [aria-hidden="true"] > span');
  return titles.length === 0 && stage.visible('[role="columnheader"][data-folded="true"]').length === 0;
}

for (const [turn, screen] of SCREENS.entries()) {
  // A sample takes each scenario on one of the screens.
  for (const id of SCENARIOS.filter((_, position) => (position + turn) % sampleSize(1, SCREENS.length) === 0)) {
    test(`${id}, ${screen.name}: the stage stands still and shows each subject`, async () => {
      const { run, stops, scenario } = presetRun(id);
      const stage = await mountStage(screen, scenario, { frame: stops[0] });
      let before = {
        places: await readPlaces(),
        step: stepAt(run, stops[0]),
        keepsOldEntry: false,
        hasOnlyEntries: showsOnlyEntries(stage),
      };
      expect(Object.keys(before.places)).toEqual(expect.arrayContaining(['node 1', 'row 1', 'column 1']));
      const faults: string[] = [];
      for (const stop of stops.slice(1)) {
        await stage.show({ frame: stop });
        const step = stepAt(run, stop);
        const places = await readPlaces();
        const hasNewIndex = step.history.highestIndex > before.step.history.highestIndex;
        const keepsOldEntry = stage.visible('[role="columnheader"][data-folded="false"] ~ [data-folded="true"]').length > 0;
        const hasOnlyEntries = showsOnlyEntries(stage);
        const needsRoom = hasNewIndex || keepsOldEntry || before.keepsOldEntry || hasOnlyEntries !== before.hasOnlyEntries;
        const moved = movedBetween(before.places, places).filter((part) => !(needsRoom && part.startsWith('column')));
        if (moved.length > 0) faults.push(`step ${stop} moves ${moved.join(', ')}`);
        for (const hidden of hiddenSubjects(markedSubjects(step))) faults.push(`step ${stop}: ${hidden}`);
        before = { places, step, keepsOldEntry, hasOnlyEntries };
      }
      expect(faults).toEqual([]);
    });
  }
}
