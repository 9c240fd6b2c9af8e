/**
 * Bookmarks: places of a run by name, and what their author wants to say there. They are the beats of a demonstration. People type
 * `name | note` (bookmark-text.ts); how a link carries them is link/bookmarks.ts.
 */

import type { FrameNumber, Point } from '#sim';
import type { StageView } from './stage-view.ts';

export const BOOKMARKS_KEPT = 50;
/** UTF-16 units of a bookmark's name, and of its note: what can be said in half a minute. */
export const BOOKMARK_LENGTH = 60;
export const NOTE_LENGTH = 400;

/** A place in a run with a name of a person's own; an empty name is the step's number. */
export interface Bookmark {
  readonly frame: FrameNumber;
  readonly name: string;
  /** The second line of the scene. Absent: none. */
  readonly note?: string;
  /** Absent: the view of the scene before. */
  readonly view?: StageView;
  /** The region that the scene is about. Absent: the first. */
  readonly region?: number;
  /** The scene's subject. Absent: that of its key event. */
  readonly points?: readonly Point[];
}
