import { useSessionState } from '../../session-context.tsx';
import { useScenes } from '../../state/scenes/scene.ts';

/** True while the run is paused at the last of several scenes, if that has a note and the user has not continued the run after it. */
export function useIsAtConclusion(): boolean {
  const { scenes, lastDescribedFrame } = useScenes();
  const last = scenes.length > 1 && lastDescribedFrame === Number.MAX_SAFE_INTEGER ? scenes.at(-1) : undefined;
  return useSessionState(({ playing, isFrozen, cursor }) => !playing && !isFrozen && last?.frame === cursor && Boolean(last.note));
}
