/** Breakpoints and bookmarks at one press: about what is selected, at the step shown. */
import type { Bookmark } from '#scenario';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { runState } from '../../state/run-state.ts';

/** The bookmarks with a text that were removed from this run, oldest first. */
export const removedBookmarks = runState<{ readonly list: readonly Bookmark[] }>({ list: [] });

export function removeBookmark(session: Session, frame: FrameNumber): void {
  const named = session.store
    .getState()
    .bookmarks.filter((each) => each.frame === frame && (each.name !== '' || (each.caption ?? each.speakerNote) !== undefined));
  removedBookmarks.set(session, { list: [...removedBookmarks.get(session).list, ...named] });
  session.bookmarks.remove(frame);
}

export function restoreBookmark(session: Session, bookmark: Bookmark): void {
  removedBookmarks.set(session, { list: removedBookmarks.get(session).list.filter((each) => each !== bookmark) });
  removeBookmark(session, bookmark.frame);
  session.bookmarks.put(bookmark);
}

/** The step shown gets a mark without a name, or loses the one that it has. */
export function toggleBookmark(session: Session): void {
  const { cursor, bookmarks } = session.store.getState();
  if (bookmarks.some(({ frame }) => frame === cursor)) removeBookmark(session, cursor);
  else session.bookmarks.put({ frame: cursor, name: '' });
}

/** A breakpoint about what is selected: the node's leadership, the entry's commit, the message's kind on its way, the link, the term. */
export function addBreakpointHere(session: Session): void {
  const { breakpoints } = session;
  const { selection, cursor } = session.store.getState();
  switch (selection?.type) {
    case 'node':
      return breakpoints.add({ type: 'role', role: 'leader', node: selection.node });
    case 'entry':
      return breakpoints.add({ type: 'committed', index: selection.index });
    case 'term':
      return breakpoints.add({ type: 'term', term: selection.term });
    case 'link':
      return breakpoints.add({ type: 'delivered', message: '', from: selection.from, to: selection.to });
    case 'message': {
      const flight = session.frame(cursor).flights.find(({ id }) => id === selection.message);
      if (flight === undefined) return;
      const { type, from, to } = flight.message;
      return breakpoints.add({ type: 'delivered', message: type, from, to });
    }
    default:
      return breakpoints.add({ type: 'role', role: 'leader', node: 0 });
  }
}
