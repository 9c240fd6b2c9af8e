/** Runs the breadth-first search in the search worker, and reports its progress. The caller supplies the real clock. */
import { type Breadth, parallelBreadthSearch, type RemoteShare } from '#proof';
import type { ExploreEffort, ExploreJob, ExploreReport } from './search-protocol.ts';

/** The time between two reports, in milliseconds. */
const SLICE = 80;
const MEMBERS = 3;

export function breadthOf({ brokenRules, bounds, states }: ExploreJob): Breadth {
  return { voters: MEMBERS, brokenRules, bounds, states };
}

/**
 * Runs the search to its end, where it reports `reached` or `unbroken`. `others` are the further workers that share the states with this
 * one.
 */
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
