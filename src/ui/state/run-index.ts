/** The run's index, kept up with the run; shared by the event list and the timeline. */
import { extendRunIndex } from '#view/timeline';
import { alongRun } from '../along-run.ts';

export const useRunIndex = alongRun(extendRunIndex);
