import { useSessionState, useText } from '../session-context.tsx';
import { isBeforeDecision, useComparison, useIsStoryLoading } from '../state/comparison/comparison.ts';
import { useScenes } from '../state/scenes/scene.ts';
import { useScenario } from './use-scenario.ts';

/** Returns the title of the open run. A rule's title would answer its story's question, so it waits for the decision. */
export function useRunTitle(): string | undefined {
  const { screen, scenes } = useText();
  const given = useSessionState((state) => state.title);
  const { isChangedPreset } = useScenes();
  const { title } = useScenario();
  const comparison = useComparison();
  const isStoryLoading = useIsStoryLoading();
  const isAsking = useSessionState(() => comparison !== undefined && isBeforeDecision(comparison));
  if (given !== '') return given;
  if (isAsking || isStoryLoading) return screen.top.hiddenRule;
  return title !== undefined && isChangedPreset ? title + scenes.changedSuffix : title;
}
