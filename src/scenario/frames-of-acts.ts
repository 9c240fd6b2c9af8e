/** Apart from run.ts, because the first page needs this function and must not load the engine that run.ts imports. */
import type { FrameNumber } from '#sim';
import type { Scenario } from './scenario.ts';

/** The number of the frame that the last act makes; of the last boot when there are no acts. Each act makes a frame of its own. */
export function framesOfActs(scenario: Scenario): FrameNumber {
  const { voters, learners } = scenario.cluster;
  return scenario.acts.reduce((head, act) => Math.max(head, act.after) + 1, 0) || voters + learners;
}
