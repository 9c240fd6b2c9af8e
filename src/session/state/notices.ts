/** Takes a notice away when its cause has gone. Play, Undo and the opening of a run take notices away themselves. */
import type { StoreApi } from 'zustand/vanilla';
import type { Frame, FrameNumber } from '#sim';
import { type SessionState, update } from './store.ts';

type FrameAt = (number: FrameNumber) => Frame;
/** Returns true if the change from `before` to `now` has removed a notice's cause. */
type Ending = (now: SessionState, before: SessionState, frameAt: FrameAt) => boolean;

const hasMoved: Ending = (now, before) => now.cursor !== before.cursor;
/** A search gives its notice first, and then moves forward to the step that the notice is about. */
const hasMovedBack: Ending = (now, before) => now.cursor < before.cursor;
const hasEndedComparison: Ending = (now) => now.versus === null;

const hasLeftViolation: Ending = (now, before, frameAt) => {
  const isViolatedAt = (step: FrameNumber): boolean => step > 0 && frameAt(step).violations.length > frameAt(step - 1).violations.length;
  return now.cursor !== before.cursor && !isViolatedAt(now.cursor) && (now.cursor < before.cursor || isViolatedAt(before.cursor));
};

const ENDINGS: ReadonlyMap<string, Ending> = new Map<string, Ending>([
  ['violation', hasLeftViolation],
  ['liveness-violation', hasLeftViolation],
  ['breakpoint', hasMovedBack],
  ['quiet', hasMovedBack],
  ['calm', hasMovedBack],
  ['no-key-event', hasMovedBack],
  ['not-within', hasMovedBack],
  ['recording-end', hasMovedBack],
  ['not-before', hasMoved],
  ['nothing-to-fork', hasMoved],
  ['limit-bookmarks', (now, before) => now.bookmarks.length < before.bookmarks.length],
  ['limit-breakpoints', (now, before) => now.breakpoints.length < before.breakpoints.length],
  ['view-of-one-run', hasEndedComparison],
  ['message-in-second-only', hasEndedComparison],
]);

/** Watches the store for as long as it exists. */
export function endOutdatedNotices(store: StoreApi<SessionState>, frameAt: FrameAt): void {
  store.subscribe((now, before) => {
    const { notice } = now;
    if (notice === null || notice !== before.notice) return;
    if (ENDINGS.get(notice.code)?.(now, before, frameAt)) update(store, { notice: null });
  });
}
