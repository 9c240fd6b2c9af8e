/** The two rows under the picture: the timeline with the step number, and then playback and the commands. */

import type { ReactNode } from 'react';
import { useDrawingTool } from '../../actions/drawing-tool.ts';
import { lazy } from '../../controls/loading/lazy.ts';
import { useSessionState, useText } from '../../session-context.tsx';
import { useIsEditorShown } from '../../stage/editor-shown.ts';
import { useComparison } from '../../state/comparison.ts';
import { useHasLongRow, useIsNarrow, useMoreDetail } from '../../state/layout.ts';
import { CommandBar, type CommandName, Commands } from '../commands/command-bar.tsx';
import { MoreMenu } from '../commands/more-menu.tsx';
import { StageBar } from '../commands/stage-bar.tsx';
import { ModeSwitch, useIsManual, WaitingMessageButtons } from '../free-play/manual-controls.tsx';
import { SkipButton } from '../free-play/skip-button.tsx';
import { Scrubber } from './scrubber.tsx';
import { SpeedMenu } from './speed.tsx';
import { Steps } from './steps.tsx';
import { TimeMenu } from './time-menu.tsx';
import styles from './transport.module.css';

const ComparedTimeline = lazy(async () => (await import('./compared-timeline.tsx')).ComparedTimeline);

export function Transport(): ReactNode {
  const { screen } = useText();
  const isNarrow = useIsNarrow();
  const hasLongRow = useHasLongRow();
  const isManual = useIsManual();
  const open = useComparison();
  return (
    <section className={styles.transport} aria-label={screen.transport.label} id="transport" data-paper="no" data-manual={isManual}>
      <div className={styles.timeline}>
        {open === undefined ? <Scrubber /> : <ComparedTimeline open={open} />}
        {!(isNarrow && open !== undefined) && <TimeMenu />}
        {!isNarrow && !hasLongRow && (
          <>
            <SpeedMenu />
            <ModeSwitch />
          </>
        )}
      </div>
      {isNarrow ? <ShortRow /> : <FullRow withMode={hasLongRow} />}
    </section>
  );
}

/** The mode stands before the controls that depend on it, so that it stays under the pointer. */
function FullRow({ withMode }: { readonly withMode: boolean }): ReactNode {
  const isManual = useIsManual();
  const isCompared = useComparison() !== undefined;
  const isChanged = useSessionState(({ canUndo }) => canUndo);
  // With More detail, the user steps through the effect of a command.
  const playsOn = !useMoreDetail();
  const hasCommands = !useIsEditorShown();
  return (
    <div className={styles.row}>
      <Steps />
      {withMode && <ModeSwitch />}
      {withMode && !isManual && <SpeedMenu />}
      {isManual ? <WaitingMessageButtons /> : !isCompared && <SkipButton isHidden={!isChanged} />}
      {hasCommands && <CommandBar playsOn={playsOn} />}
    </div>
  );
}

/** Where a phone has each command. In Manual, Deliver all takes the room of Crash. */
const PLACES = {
  timed: { row: ['write', 'crash'], menu: ['client', 'partition', 'faults'], repairs: ['restart', 'heal'] },
  manual: { row: ['write'], menu: ['client', 'partition', 'faults', 'crash'], repairs: ['restart', 'heal'] },
  editor: { row: [], menu: [], repairs: [] },
} as const satisfies Record<string, Record<'row' | 'menu' | 'repairs', readonly CommandName[]>>;

function ShortRow(): ReactNode {
  const isManual = useIsManual();
  const isCompared = useComparison() !== undefined;
  const playsOn = !useMoreDetail();
  const { armed: isDrawing } = useDrawingTool();
  const places = PLACES[useIsEditorShown() ? 'editor' : isManual ? 'manual' : 'timed'];
  return (
    <div className={styles.row}>
      {!isDrawing && <Steps />}
      {!isDrawing && isManual && <WaitingMessageButtons only="deliver" />}
      <CommandBar playsOn={playsOn} names={places.row}>
        <MoreMenu passing={<Commands playsOn={playsOn} names={places.repairs} />}>
          <StageBar withCommands withPanels />
          <hr />
          <div>
            <ModeSwitch />
            <SpeedMenu />
            {isCompared && <TimeMenu />}
          </div>
          <div>
            <Commands playsOn={playsOn} names={places.menu} />
            {isManual && <WaitingMessageButtons only="drop" />}
          </div>
        </MoreMenu>
      </CommandBar>
    </div>
  );
}
