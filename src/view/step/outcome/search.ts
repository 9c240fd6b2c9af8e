/** The search behind "Skip to the outcome". */
import { type Frame, type FrameNumber, paceOf, type VirtualTime } from '#sim';
import type { NarratedRun } from '../run.ts';
import { outcomeAt } from './settled.ts';

/** The search gives up after this many minimum election timeouts. */
const SEARCHED_TIMEOUTS = 40;

interface OutcomeSearch {
  readonly within: VirtualTime;
  readonly isReached: (frame: Frame) => boolean;
}

/** `lastCommand`: the frame of the scenario's last command. An outcome before it is not how the run ends. */
export function outcomeSearch(run: NarratedRun, lastCommand: FrameNumber): OutcomeSearch {
  return {
    within: SEARCHED_TIMEOUTS * paceOf(run.setup()).election,
    isReached: ({ number, manual }) => {
      if (number < lastCommand) return false;
      if (manual !== undefined) return manual !== 'busy';
      const outcome = outcomeAt(run, number);
      return outcome !== undefined && outcome.isInterim !== true;
    },
  };
}
