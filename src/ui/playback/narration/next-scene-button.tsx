/** Plays to the next scene, and stops there. */
import type { ReactNode } from 'react';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useScene } from '../../state/scene.ts';

interface NextSceneButtonProps {
  readonly className?: string | undefined;
  /** After the last scene, the button is disabled instead of absent. */
  readonly keepsPlace?: boolean;
}

export function NextSceneButton({ className = '', keepsPlace = false }: NextSceneButtonProps): ReactNode {
  const session = useSession();
  const { story } = useText();
  const { next } = useScene(useSessionState(({ cursor }) => cursor));
  if (next === undefined && !keepsPlace) return null;
  return (
    <Button
      className={className}
      data-moves-run="play"
      title={story.nextHint}
      disabled={next === undefined}
      onClick={() => session.play(next?.frame)}
    >
      {story.next}
      <Icon name="forward" size={16} />
    </Button>
  );
}
