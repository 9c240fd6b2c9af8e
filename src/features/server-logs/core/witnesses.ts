/** While every member with a log is down, nothing dates what the other members do. */
import { latestAt } from './lists.ts';
import type { ObservedRun } from './run.ts';
import { type Micros, SECOND } from './time.ts';

/** A member that starts has found its running peers and their leader within this time. */
const RECONNECTION = 5 * SECOND;

/** Returns the start of the process with a log that has been running the longest at `at`; undefined if none is running. */
function watchedSince({ members, lifetimes }: ObservedRun, at: Micros): Micros | undefined {
  const starts = members.all.flatMap(({ files }, i) => {
    const lifetime = files.length === 0 ? undefined : latestAt(lifetimes[i] ?? [], at, ({ from }) => from);
    return lifetime !== undefined && (lifetime.to === undefined || at < lifetime.to) ? [lifetime.from] : [];
  });
  return starts.length === 0 ? undefined : Math.min(...starts);
}

/** Returns true if some logs are missing, and no member with a log is running at `at`. */
export function isUnwatched(run: ObservedRun, at: Micros): boolean {
  return run.missing.length > 0 && watchedSince(run, at) === undefined;
}

/** Returns true if `to` is only when a restarted member found that a fault, which began at `from`, had ended. */
export function isEndFoundOnReturn(run: ObservedRun, from: Micros, to: Micros | undefined): boolean {
  const start = to === undefined ? undefined : watchedSince(run, to);
  if (to === undefined || start === undefined) return false;
  return from < start && start < to && to < start + RECONNECTION && isUnwatched(run, start - 1);
}

/** Returns true if `to` is only when a restarted member found a leader, whose election no log shows. */
export function isLeaderFoundOnReturn(run: ObservedRun, from: Micros, to: Micros | undefined): boolean {
  if (to === undefined || !isEndFoundOnReturn(run, from, to)) return false;
  return !run.elections.some(({ at }) => at > from && at < to + SECOND);
}
