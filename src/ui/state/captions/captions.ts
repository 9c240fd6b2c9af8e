/** The captions that the user has written with the pencil. Each is part of a bookmark, and replaces the words of one step. */
import { type Bookmark, type Caption, isOnlyCaption } from '#scenario';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import type { Scene } from '#view/step';
import { runState } from '../run-state.ts';
import { hasAuthor, stageScene } from '../stage-scene.ts';

export interface StepCaption extends Caption {
  readonly frame: FrameNumber;
}

/** `step` is set while the caption of that step is being edited. */
export const editedCaption = runState<{ readonly step: FrameNumber | undefined }>({ step: undefined });

/** Lessons and comparisons have their own words. */
export function allowsCaptions(session: Session): boolean {
  return session.store.getState().versus === null && !hasAuthor(stageScene.get(session));
}

/** Returns the captions that apply, in the order of their steps. */
export function captionsOf(session: Session): readonly StepCaption[] {
  const bookmarks = allowsCaptions(session) ? session.store.getState().bookmarks : [];
  return bookmarks.flatMap(({ frame, caption }) => (caption === undefined ? [] : { frame, ...caption }));
}

/** Returns the bookmarks that mark a step, as opposed to those that only reword it. */
export function marksOf(session: Session): readonly Bookmark[] {
  return session.store.getState().bookmarks.filter((bookmark) => !isOnlyCaption(bookmark));
}

/** Undefined brings the page's own words back. Whatever else the step's bookmark holds stays. */
export function setCaption({ bookmarks }: Session, frame: FrameNumber, caption: Caption | undefined): void {
  const earlier = bookmarks.list().find((bookmark) => bookmark.frame === frame);
  const { caption: _, ...rest }: Bookmark = earlier ?? { frame, name: '' };
  if (caption !== undefined) bookmarks.put({ ...rest, caption });
  else if (earlier === undefined || isOnlyCaption(earlier)) bookmarks.remove(frame);
  else bookmarks.put(rest);
}

export function sceneOfCaption({ frame, headline, explanation }: StepCaption): Bookmark {
  return { frame, name: headline, note: explanation };
}

/** A caption rewords the scene at its step, which keeps its view and its subject. At any other step, it becomes a scene. */
export function withCaptions(scenes: readonly Bookmark[], captions: readonly Bookmark[]): readonly Bookmark[] {
  if (captions.length === 0) return scenes;
  const byFrame = new Map(scenes.map((scene) => [scene.frame, scene]));
  for (const caption of captions) {
    const { isNotePrivate: _, ...scene }: Bookmark & Scene = byFrame.get(caption.frame) ?? { ...caption, isAdded: true };
    byFrame.set(caption.frame, { ...scene, ...caption });
  }
  return [...byFrame.values()].sort((a, b) => a.frame - b.frame);
}
