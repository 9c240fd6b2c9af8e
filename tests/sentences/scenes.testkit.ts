/** The scenes of a run's commands, as the narrator gets them. */
import { commandScenesOf } from '#view/narrator/range';
import { sceneOutcome } from '../../src/view/narrator/range/scene-outcome.ts';

/** Returns the outcome of each scene that has a result. */
export function sceneOutcomes(run) {
  const scenes = commandScenesOf(run);
  return scenes.all().flatMap((scene) => {
    const step = scenes.stepOf(scene);
    return step === undefined ? [] : sceneOutcome(run, scene, step);
  });
}
