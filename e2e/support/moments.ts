/** Moments of runs that journeys look at, as the fragments of their links. Found by what is to be seen in them, so that they stay true. */
import { encodeLink, type PRESETS, presetScenario, type Scenario } from '#scenario';
import { DEFAULT_SETUP, type Frame } from '#sim';
import { firstStepWhere } from '#testkit/scenario/moments';

export { oneCrashed, twoLeadersApart, votesFly } from '#testkit/scenario/moments';

/** The first frame at which `is` holds, as the fragment of a link to it. */
export async function momentOf(scenario: Scenario, is: (frame: Frame) => boolean): Promise<string> {
  return encodeLink({ scenario, step: firstStepWhere(scenario, is) }, presetScenario);
}

export function momentOfPreset(id: (typeof PRESETS)[number]['id'], is: (frame: Frame) => boolean): Promise<string> {
  const scenario = presetScenario(id, undefined);
  if (scenario === undefined) throw new Error(`no preset ${id}`);
  return momentOf(scenario, is);
}

/** A cluster of so many nodes that nobody has done anything to. */
export function clusterOf(voters: number): Scenario {
  return { version: 1, name: `a cluster of ${voters}`, seed: 7, cluster: { ...DEFAULT_SETUP, voters }, acts: [] };
}
