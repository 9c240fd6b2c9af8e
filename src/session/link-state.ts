/** Converts between a session and what a link holds beside the run: the step, region, view, breakpoints and bookmarks. */
import type { LinkContent } from '#scenario';
import type { Session } from './session.ts';
import { notify, update } from './store.ts';

export function linkContentOf(session: Session, step: number, withNotes: boolean): LinkContent {
  const { region, view, breakpoints, bookmarks: all } = session.store.getState();
  const bookmarks = withNotes ? all : all.map(({ note, ...bookmark }) => bookmark);
  return { scenario: session.scenario(), step, region, view: view ?? undefined, breakpoints, bookmarks };
}

/** A link without breakpoints leaves the user's own in place. */
export function applyLinkContent(session: Session, { region = 1, view, breakpoints, bookmarks = [], leftOut }: LinkContent): void {
  update(session.store, { view: view ?? null });
  session.chooseRegion(region);
  if (breakpoints !== undefined) session.breakpoints.replace(breakpoints);
  session.bookmarks.replace(bookmarks);
  if (leftOut === true) notify(session.store, 'link.left-out', '');
}
