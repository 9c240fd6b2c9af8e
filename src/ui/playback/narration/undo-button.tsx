/** Offers to undo the user's last action on the cluster. */
import type { ReactNode } from 'react';
import type { Act } from '#scenario';
import { isEnabled, runAction } from '../../actions/action.ts';
import { actionContext } from '../../actions/context.ts';
import { TIME_ACTIONS } from '../../actions/time-actions.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { runState } from '../../state/run-state.ts';
import { useHasReplacedCommands } from './replaced-notice.tsx';

/** The commands with which the run was opened. Opening a run can be undone too, but is no action on the cluster. */
const opened = runState<{ readonly acts?: readonly Act[] }>({}, (_, session) => ({ acts: session.scenario().acts }));

interface UndoButtonProps {
  readonly className?: string | undefined;
  /** With nothing to undo, the button is disabled instead of absent. */
  readonly keepsPlace?: boolean;
}

export function UndoButton({ className = '', keepsPlace = false }: UndoButtonProps): ReactNode {
  const session = useSession();
  const { transport } = useText().screen;
  const { acts: original } = opened.useValue();
  const hasActed = useSessionState(() => {
    const { acts } = session.scenario();
    return acts.length !== original?.length || JSON.stringify(acts.at(-1)) !== JSON.stringify(original.at(-1));
  });
  const isOffered = useSessionState(({ canUndo }) => canUndo && hasActed && isEnabled(TIME_ACTIONS.undo, actionContext(session)));
  // The notice has its own Undo.
  const hasNotice = useHasReplacedCommands();
  if (!keepsPlace && (!isOffered || hasNotice)) return null;
  const undo = (): void => runAction(TIME_ACTIONS.undo, actionContext(session));
  return (
    <Button kind="plain" className={className} disabled={!isOffered && !hasNotice} data-needs-page="" onClick={undo}>
      <Icon name="undo" size={16} />
      {transport.undo}
    </Button>
  );
}
