/** Searches a run for its outcome, as "Skip to the outcome" does. */
import { type Frame, type FrameNumber, paceOf, type VirtualTime } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import { hasOutcomes } from '../../summary/summary.ts';
import { deadlineOf, isFinalOutcome } from './outcome-at.ts';

/** The time that the scenes after a scenario's last command may take. */
const SCENES: VirtualTime = 600_000_000;

interface OutcomeSearch {
  /** Only a run in which nothing happens any more has no outcome within this time. */
  readonly within: VirtualTime;
  readonly isReached: (frame: Frame) => boolean;
}

/** `lastCommand`: the frame of the scenario's last command. An outcome before it is not how the run ends. */
export function outcomeSearch(run: NarratedRun, lastCommand: FrameNumber): OutcomeSearch {
  return {
    within: 2 * deadlineOf(run) + (run.scenes?.length ? SCENES : 0),
    isReached: (frame) => {
      if (frame.number < lastCommand) return false;
      return frame.manual === undefined ? isFinalOutcome(run, frame) : frame.manual !== 'busy';
    },
  };
}

/** A kind of cluster without outcomes gets this many minimum election timeouts, which is enough for a new leader. */
export const TIMEOUTS_WITHOUT_OUTCOME = 4;

/** Returns true if the run reaches an outcome between two steps, inclusive. */
export function hasEnded(run: NarratedRun, from: FrameNumber, to: FrameNumber): boolean {
  if (to < from) return false;
  if (!hasOutcomes(run.setup())) {
    const elapsed = run.frame(to).time - run.frame(from).time;
    return elapsed >= TIMEOUTS_WITHOUT_OUTCOME * paceOf(run.setup()).election;
  }
  for (let step = to; step >= Math.max(1, from); step = run.keyEvents().stopBefore(step)) {
    if (isFinalOutcome(run, run.frame(step))) return true;
  }
  return false;
}
