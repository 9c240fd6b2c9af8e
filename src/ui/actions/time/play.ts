/** The user's Play and Pause. */
import type { Session } from '#session';
import { playStory } from './story.ts';

/** Starts playback, which pauses by itself at the last scene. A rule's story plays only up to its next scene. */
export function playOn(session: Session): void {
  if (!playStory(session)) session.play(undefined, { isByUser: true });
}

/** Pause also stops a search. */
export function playOrPause(session: Session): void {
  const { playing, lookingFor } = session.store.getState();
  if (playing || lookingFor !== null) session.freeze();
  else playOn(session);
}
