/** The controls of Present's row that the laboratory has too. None starts playback: the presenter continues with →. */

import type { ReactNode } from 'react';
import { runShortcut } from '../../actions/run-shortcut.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useComparison } from '../../state/comparison.ts';
import { useIsFreePlay } from '../../state/free-play.ts';
import { CompareButton } from '../commands/compare-button.tsx';
import { ModeSwitch, useIsManual, WaitingMessageButtons } from './manual-controls.tsx';
import { SkipButton } from './skip-button.tsx';

export function RunControls(): ReactNode {
  const session = useSession();
  const { screen } = useText();
  const isManual = useIsManual();
  // Undo must not open the run of an earlier slide.
  const isFreePlay = useIsFreePlay();
  const canUndo = useSessionState((state) => (state.canUndo && isFreePlay) || state.canUndoToChangedSlide);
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
