import { useSessionState, useText } from '../session-context.tsx';
import { isBeforeDecision, useComparison, useIsStoryLoading } from '../state/comparison.ts';
import { useScenario } from './use-scenario.ts';

/** Returns the title of the open run. A rule's title would answer its story's question, so it waits for the decision. */
export function useRunTitle(): string | undefined {
  const { top } = useText().screen;
  const { title } = useScenario();
  const comparison = useComparison();
  const isStoryLoading = useIsStoryLoading();
  const isAsking = useSessionState(() => comparison !== undefined && isBeforeDecision(comparison));
  return isAsking || isStoryLoading ? top.hiddenRule : title;
}
