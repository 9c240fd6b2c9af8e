/** The number of the scene that is shown, which opens the list of scenes. */
import type { ReactNode } from 'react';
import { isEmbedded } from '#page/address.ts';
import { Icon } from '../../../controls/icon.tsx';
import { useSessionState, useText } from '../../../session-context.tsx';
import { usePresenting } from '../../../state/presenting.ts';
import { useOwnSceneCount } from '../../../state/scenes/own-scenes.ts';
import { useScenes } from '../../../state/scenes/scene.ts';
import { useHasAuthor } from '../../../state/stage-scene.ts';
import { openTab } from '../../../tabs.ts';
import styles from './scene-label.module.css';

/** Lessons, comparisons, presentations and embeds have no list of scenes. */
export function useHasSceneList(): boolean {
  const count = useScenes().scenes.length + useOwnSceneCount();
  const hasAuthor = useHasAuthor();
  const isCompared = useSessionState(({ versus }) => versus !== null);
  return !usePresenting() && !isEmbedded() && !hasAuthor && !isCompared && count > 0;
}

export function SceneLabel({ place, of }: { readonly place: number; readonly of: number }): ReactNode {
  const { story, scenes } = useText();
  if (!useHasSceneList()) return story.scene(place, of);
  return (
    <button type="button" className={styles.label} data-low="" title={scenes.allHint} onClick={() => openTab('outcome')}>
      {story.scene(place, of)}
      <Icon name="down" size={12} />
    </button>
  );
}
