/** In a comparison, the logs of both sides get their columns from the steps of both runs, so that they show the same indexes. */
import { useContext, useSyncExternalStore } from 'react';
import type { Step } from '#view/step';
import { useSession } from '../../session-context.tsx';
import { SideContext } from '../../state/comparison/comparison.ts';
import { describeStep } from '../../state/steps/step.ts';
import { drawnStoreOf } from '../board/lagging.tsx';

/** Returns the step alone, or the steps of both runs in their order. During playback, the own step's changes cause the rendering. */
export function useComparedSteps(step: Step): readonly Step[] {
  const compared = useContext(SideContext);
  const own = useSession();
  const other = compared?.open.comparison.sessions[compared.side === 0 ? 1 : 0] ?? own;
  const drawn = other === own ? own.store : drawnStoreOf(other, compared?.open.comparison.sessions[0]);
  useSyncExternalStore(drawn.subscribe, () => {
    const { playing, cursor } = drawn.getState();
    return other === own || playing || cursor;
  });
  if (compared === undefined) return [step];
  const theirs = describeStep(other, drawn.getState().cursor);
  return compared.side === 0 ? [step, theirs] : [theirs, step];
}
