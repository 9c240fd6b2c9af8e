/** The controls of Present's row that the laboratory has too. None starts playback: the presenter continues with →. */

import type { ReactNode } from 'react';
import { isEnabled } from '../../actions/action.ts';
import { actionContext } from '../../actions/context.ts';
import { runShortcut } from '../../actions/run-shortcut.ts';
import { TIME_ACTIONS } from '../../actions/time-actions.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useComparison } from '../../state/comparison/comparison.ts';
import { CompareButton } from '../commands/compare-button.tsx';
import { ModeSwitch, useIsManual, WaitingMessageButtons } from './manual-controls.tsx';
import { SkipButton } from './skip-button.tsx';

export function RunControls(): ReactNode {
  const session = useSession();
  const { screen } = useText();
  const isManual = useIsManual();
  const canUndo = useSessionState(() => isEnabled(TIME_ACTIONS.undo, actionContext(session)));
  const isCompared = useComparison() !== undefined;
  return (
    <>
      <ModeSwitch />
      <CompareButton />
      <Button kind="icon" label={screen.transport.undo} disabled={!canUndo} onClick={() => void runShortcut(session, 'undo')}>
        <Icon name="undo" size={20} />
      </Button>
      {isManual ? <WaitingMessageButtons /> : !isCompared && <SkipButton />}
    </>
  );
}
