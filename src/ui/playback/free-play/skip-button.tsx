import type { ReactNode } from 'react';
import { runShortcut } from '../../actions/run-shortcut.ts';
import { canSkipToOutcome } from '../../actions/time/skip.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { challengeControls } from '../../state/commands/challenge-controls.ts';
import { useStageScene } from '../../state/stage-scene.ts';

/** A hidden button keeps its place. It is shown nevertheless while it leads to a challenge's verdict. */
export function SkipButton({ isHidden = false }: { readonly isHidden?: boolean }): ReactNode {
  const session = useSession();
  const { views } = useText();
  // An open question disables the button.
  useStageScene();
  const canSkip = useSessionState(() => canSkipToOutcome(session));
  const leadsToVerdict = challengeControls.useValue().skipToVerdict !== undefined;
  return (
    <Button
      kind="icon"
      style={isHidden && !leadsToVerdict ? { visibility: 'hidden' } : undefined}
      label={views.skipToOutcome}
      disabled={!canSkip && !leadsToVerdict}
      onClick={() => void runShortcut(session, 'outcome')}
    >
      <Icon name="flag" size={20} />
    </Button>
  );
}
