/** Plays to the next scene, and stops there. */
import type { ReactNode } from 'react';
import { hasNextScene, playOrSkipToNextScene } from '../../actions/time/scenes.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useScenes } from '../../state/scenes/scene.ts';

interface NextSceneButtonProps {
  readonly className?: string | undefined;
  /** After the last scene, the button is disabled instead of absent. */
  readonly keepsPlace?: boolean;
}

export function NextSceneButton({ className = '', keepsPlace = false }: NextSceneButtonProps): ReactNode {
  const session = useSession();
  const { story } = useText();
  useScenes();
  const hasNext = useSessionState(() => hasNextScene(session));
  if (!hasNext && !keepsPlace) return null;
  return (
    <Button
      className={className}
      data-moves-run="play"
      title={story.nextHint}
      disabled={!hasNext}
      onClick={() => playOrSkipToNextScene(session)}
    >
      {story.next}
      <Icon name="forward" size={16} />
    </Button>
  );
}
