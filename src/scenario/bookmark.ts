/**
 * Bookmarks: places of a run by name, and what their author wants to say there. They are the beats of a demonstration. People type
 * `name | speaker note` (bookmark-text.ts); how a link carries them is link/bookmarks.ts.
 */

import type { FrameNumber, Point } from '#sim';
import type { StageView } from './stage-view.ts';

export const BOOKMARKS_KEPT = 50;
/** UTF-16 units of a bookmark's name, and of its note: what can be said in half a minute. */
export const BOOKMARK_LENGTH = 60;
export const NOTE_LENGTH = 400;
/** The page's own headlines can be longer than a bookmark's name, and an author starts from those. */
export const HEADLINE_LENGTH = 160;

/** An author's words for one step. They replace the page's own, and leave all other steps as they are. */
export interface Caption {
  readonly headline: string;
  /** At most `NOTE_LENGTH` long, and possibly empty. */
  readonly explanation: string;
}

/** A place in a run with a name of a person's own; an empty name is the step's number. */
export interface Bookmark {
  readonly frame: FrameNumber;
  readonly name: string;
  /** The second line of the scene. Absent: none. */
  readonly note?: string;
  /** The note is from a link of version 1, where it may be a speaker note. It is still shown, but it is shared only on request. */
  readonly isNotePrivate?: true;
  /** Only the speaker window and the list of bookmarks show it, and it is shared only on request. */
  readonly speakerNote?: string;
  readonly caption?: Caption;
  /** Absent: the view of the scene before. */
  readonly view?: StageView;
  /** The region that the scene is about. Absent: the first. */
  readonly region?: number;
  /** The scene's subject. Absent: that of its key event. */
  readonly points?: readonly Point[];
}

export function hasSpeakerNote({ isNotePrivate, speakerNote }: Bookmark): boolean {
  return isNotePrivate === true || speakerNote !== undefined;
}

export function withoutSpeakerNote({ note, isNotePrivate, speakerNote: _, ...bookmark }: Bookmark): Bookmark {
  return note === undefined || isNotePrivate ? bookmark : { ...bookmark, note };
}

/** True if the bookmark exists only to hold a caption. Unlike other bookmarks, it does not replace the scenes of a presentation. */
export function isOnlyCaption({ name, note, speakerNote, view, caption }: Bookmark): boolean {
  return caption !== undefined && name === '' && (note ?? speakerNote ?? view) === undefined;
}
