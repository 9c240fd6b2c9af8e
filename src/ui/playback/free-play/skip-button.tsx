import type { ReactNode } from 'react';
import { canSkipToOutcome, skipToOutcome } from '../../actions/time/skip.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useStageScene } from '../../state/stage-scene.ts';

/** A hidden button keeps its place. */
export function SkipButton({ isHidden = false }: { readonly isHidden?: boolean }): ReactNode {
  const session = useSession();
  const { views } = useText();
  // An open question disables the button.
  useStageScene();
  const canSkip = useSessionState(() => canSkipToOutcome(session));
  return (
    <Button
      kind="icon"
      style={isHidden ? { visibility: 'hidden' } : undefined}
      label={views.skipToOutcome}
      disabled={!canSkip}
      onClick={() => void skipToOutcome(session)}
    >
      <Icon name="flag" size={20} />
    </Button>
  );
}
