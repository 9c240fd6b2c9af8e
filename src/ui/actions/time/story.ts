/** Moving through the scenes of a rule's story. */
import type { Session } from '#session';
import { shownSide, storyOf } from '../../state/comparison/comparison.ts';

/** Goes to the next or the previous scene of a rule's story. Resolves to false if there is none. */
export async function turnStory(session: Session, direction: 1 | -1): Promise<boolean> {
  if (turnSide(session, direction)) return true;
  const isAnimated = !matchMedia('(prefers-reduced-motion: reduce)').matches;
  return (await storyOf(session)?.comparison.turnScene(direction, isAnimated)) ?? false;
}

/** Where only one run fits, the decision takes two turns: Raft's, and then that of the changed run. Returns false elsewhere. */
function turnSide(session: Session, direction: 1 | -1): boolean {
  const comparison = storyOf(session)?.comparison;
  const { side, isAlone } = shownSide.get(session);
  const wanted = direction === 1 ? 1 : 0;
  const isAtDecision = comparison?.scene()?.kind === 'decision' && comparison.destination() === undefined;
  if (!isAlone || !isAtDecision || side === wanted) return false;
  shownSide.set(session, { side: wanted });
  return true;
}

/** Plays to the next scene of a rule's story. Returns false if there is none. */
export function playStory(session: Session): boolean {
  const comparison = storyOf(session)?.comparison;
  if (comparison?.adjacentScene(1) === undefined) return false;
  if (!turnSide(session, 1)) void comparison.turnScene(1, true);
  return true;
}
