/** An upright phone has no room for both the list of scenes and the picture, so the list takes the stage's place. */
import { useIsUprightPhone } from '../../../state/layout.ts';
import { closeSidePanel, useSidePanel } from '../../../tabs.ts';
import { useHasSceneList } from './scene-label.tsx';

export function useIsListOverStage(): boolean {
  const isPhone = useIsUprightPhone();
  const hasList = useHasSceneList();
  return useSidePanel(({ isOpened, pane, tool }) => isOpened && pane === 'inspector' && tool === 'outcome') && isPhone && hasList;
}

/** Returns a function that closes the list if it hides the picture. */
export function useRevealStage(): () => void {
  const isHidden = useIsListOverStage();
  return () => {
    if (isHidden) closeSidePanel();
  };
}
