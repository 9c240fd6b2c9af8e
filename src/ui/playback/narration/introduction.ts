import { openingScenario } from '#scenario';
import { leaderOf } from '#sim';
import { useFrame, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { isHolding } from './use-narration.ts';

const OPENING_NAME = openingScenario().name;

/** While the run of a first visit plays, returns what a newcomer needs to know: what Raft is for, and then what the no-op is. */
export function useIntroduction(): string | undefined {
  const { introduction } = useText().story;
  const hasLeader = leaderOf(useFrame()) !== undefined;
  const appendsNoOp = useSetup().algorithm === undefined;
  const isFirstRun = useSessionState((state) => isHolding(state) && state.name === OPENING_NAME && state.acts === 0);
  if (!isFirstRun) return undefined;
  return hasLeader && appendsNoOp ? introduction.noOp : introduction.purpose;
}
