/** Moving through the scenes of a rule's story. */
import type { Session } from '#session';
import { storyOf } from '../../state/comparison.ts';

/** Goes to the next or the previous scene of a rule's story. Resolves to false if there is none. */
export async function turnStory(session: Session, direction: 1 | -1): Promise<boolean> {
  const isAnimated = !matchMedia('(prefers-reduced-motion: reduce)').matches;
  return (await storyOf(session)?.comparison.turnScene(direction, isAnimated)) ?? false;
}

/** Starts playback, as the user's Play does. A rule's story plays only up to its next scene. */
export function playOn(session: Session): void {
  const comparison = storyOf(session)?.comparison;
  if (comparison?.adjacentScene(1) === undefined) session.play();
  else void comparison.turnScene(1, true);
}
