import { leaderOf } from '#sim';
import { useFrame, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { isFirstVisit, isHolding } from './use-narration.ts';

/** In the run of a first visit, returns what a newcomer needs to know: what Raft is for, and then what the no-op is. */
export function useIntroduction(): string | undefined {
  const { introduction } = useText().story;
  const frame = useFrame();
  const hasLeader = leaderOf(frame) !== undefined;
  // With reduced motion, the run waits at its start.
  const isAtStart = frame.time === 0;
  const appendsNoOp = useSetup().algorithm === undefined;
  const isFirstRun = useSessionState((state) => (isHolding(state) || isAtStart) && isFirstVisit(state));
  if (!isFirstRun) return undefined;
  return hasLeader && appendsNoOp ? introduction.noOp : introduction.purpose;
}
