/**
 * A bookmark describes the run up to its step, so it belongs only to the revisions that share that part of the run. The later bookmarks
 * stay with the commands that were replaced, and return with them.
 */
import type { Bookmark, Scenario } from '#scenario';
import { lastCommonFrame } from '../run/acts.ts';

interface MarkedRun {
  readonly scenario: Scenario;
  /** Ascending by frame. */
  readonly bookmarks: readonly Bookmark[];
}

/** Returns the bookmarks of `run` that also describe `other`. The array keeps its identity if all of them do. */
export function sharedBookmarks({ scenario, bookmarks }: MarkedRun, other: Scenario): readonly Bookmark[] {
  if (bookmarks.length === 0) return bookmarks;
  const common = lastCommonFrame(scenario, other);
  const shared = bookmarks.filter(({ frame }) => frame <= common);
  return shared.length === bookmarks.length ? bookmarks : shared;
}

/** Returns the bookmarks of `run` that do not describe `other`. */
export function ownBookmarks(run: MarkedRun, other: Scenario): readonly Bookmark[] {
  return run.bookmarks.slice(sharedBookmarks(run, other).length);
}

/** Returns the bookmarks after a move to another revision. Where the two agree, the user's latest edits count. */
export function bookmarksAfterMove(from: MarkedRun, to: MarkedRun): readonly Bookmark[] {
  const [shared, own] = [sharedBookmarks(from, to.scenario), ownBookmarks(to, from.scenario)];
  return own.length === 0 ? shared : [...shared, ...own];
}
