import { showsPlayback } from '#session';
import { marksOf } from '#view/step';
import { useSessionState } from '../../../session-context.tsx';
import { useStep } from '../../../state/steps/step.ts';

/** Whether the run is paused at a scene that counts votes, or the two majorities of a joint configuration. */
export function useIsSceneAboutVoters(): boolean {
  const step = useStep();
  const playing = useSessionState(showsPlayback);
  if (playing || step.scene === undefined) return false;
  return marksOf(step.marks, 'tally').some(({ majority }) => majority.of === 'votes' || majority.halves.length > 1);
}
