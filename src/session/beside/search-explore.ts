/** Looking at every behaviour up to a bound, with reports while it goes on. Real time is handed in. */
import { type Breadth, parallelBreadthSearch, type RemoteShare } from '#proof';
import type { ExploreEffort, ExploreJob, ExploreReport } from './search-protocol.ts';

/** Milliseconds from one report to the next. */
const SLICE = 80;
const MEMBERS = 3;

export function breadthOf({ brokenRules, bounds, states }: ExploreJob): Breadth {
  return { voters: MEMBERS, brokenRules, bounds, states };
}

/** The last report is `reached` or `unbroken`. `others`: take the shares from number 1 on. */
export async function explore(
  job: ExploreJob,
  millis: () => number,
  report: (report: ExploreReport) => void,
  others: readonly RemoteShare[] = [],
): Promise<void> {
  const began = millis();
  let due = began + SLICE;
  const effortOf = ({ states, choices, depth }: Omit<ExploreEffort, 'millis'>): ExploreEffort => ({
    states,
    choices,
    depth,
    millis: millis() - began,
  });
  const all = await parallelBreadthSearch(breadthOf(job), others, {
    onProgress: (progress) => {
      if (millis() < due) return;
      report({ type: 'exploring', effort: effortOf(progress) });
      due = millis() + SLICE;
    },
  });
  if (all.found !== undefined) report({ type: 'reached', effort: effortOf(all), found: all.found });
  else report({ type: 'unbroken', effort: effortOf(all), whole: all.exhausted });
}
