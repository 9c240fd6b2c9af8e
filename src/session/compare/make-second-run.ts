import { type SecondRun, secondCluster, secondRunInSteps, type Versus } from '#scenario';
import type { FrameNumber } from '#sim';
import type { SessionParts } from '../playback/session-parts.ts';
import { loadEngine } from '../run/engine.ts';
import type { RegionRun } from '../run/region-run.ts';
import type { SimulatedRun } from '../run/simulated-run.ts';

/** Builds the second run without showing it, at least up to `head`. Returns undefined if the user stops that, or opens another run. */
export async function makeSecondRun(
  { run, loadProgram }: SessionParts,
  second: RegionRun,
  versus: Versus,
  head: FrameNumber,
): Promise<(SecondRun & { readonly built: SimulatedRun }) | undefined> {
  const { program } = await loadEngine(secondCluster(run.scenario(), versus), loadProgram);
  const made = await run.inSlices(secondRunInSteps(run.played(), versus, { program }));
  const built = made && (await second.make(made.scenario, Math.max(head, made.frames.length - 1), 'ignore'));
  return built && { ...made, built };
}
