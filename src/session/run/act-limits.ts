/** Whether a run can take one more command. */
import type { Scenario } from '#scenario';
import { type Command, type FrameNumber, LIMITS, loadedBytes } from '#sim';

/** The notice that says why not; undefined when it can. */
export function limitReached(scenario: Scenario, cursor: FrameNumber, command: Command): string | undefined {
  if (isRecorded(scenario)) return 'recorded-run';
  if (scenario.acts.length >= LIMITS.acts) return 'limit-acts';
  if (cursor >= LIMITS.frames) return 'limit-frames';
  const commands = [...scenario.acts.map((act) => act.command), command];
  const files = commands.flatMap((each) => (each.type === 'load-disk' ? each.files : []));
  return loadedBytes(...files) > LIMITS.loadedBytes ? 'limit-loaded' : undefined;
}

/** A recording has answers for one course of events only, so its run cannot be changed. */
export function isRecorded({ cluster }: Scenario): boolean {
  return cluster.code?.recording !== undefined;
}
