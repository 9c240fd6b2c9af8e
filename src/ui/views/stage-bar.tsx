/** The row above the stage: the view switch, and the one-click commands. */

import { type ReactNode, useEffect } from 'react';
import { actText, isDown, type StageAct } from '#view/story';
import { isEnabled } from '../actions/action.ts';
import { actionContext } from '../actions/context.ts';
import { STAGE_ACTIONS } from '../actions/stage-actions.ts';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { MayWait } from '../loading/not-loaded.tsx';
import { ViewSwitch } from '../main-view/view-switch.tsx';
import { useFirstPageText, useSession, useSessionState, useText } from '../session-context.tsx';
import { dropDrawingTool, toggleOneWay, useDrawingTool } from '../stage/network/drawing-tool.ts';
import { useIsNarrow, useMoreDetail } from '../state/layout.ts';
import { useChallengeRule } from '../state/open-lesson.ts';
import { doAct } from '../story/acts.ts';
import { openTab } from '../tabs.ts';
import { PartitionMenu } from './partition-menu.tsx';
import styles from './stage-bar.module.css';
import { ViewTool } from './view-tool.tsx';

interface StageBarProps {
  readonly withCommands: boolean;
  /** The side panel is hidden, so the bar has a button that opens it. */
  readonly opensSide: boolean;
}

export function StageBar({ withCommands, opensSide }: StageBarProps): ReactNode {
  const { tabs } = useFirstPageText().layout;
  return (
    <div className={styles.bar} data-part="stage-bar" data-paper="no">
      <ViewSwitch />
      {withCommands && <ViewTool />}
      {withCommands && <Commands />}
      {opensSide && (
        <Button kind="icon" className={styles.side} label={tabs.details} data-opens-side="" onClick={() => openTab('details')}>
          <Icon name="details" size={20} />
        </Button>
      )}
    </div>
  );
}

function Commands(): ReactNode {
  const session = useSession();
  const { story } = useFirstPageText();
  const { armed } = useDrawingTool();
  // With More detail, the user steps through the effect of a command.
  const playsOn = !useMoreDetail();
  const hasDownNode = useSessionState(({ cursor }) => session.frame(cursor).nodes.some(isDown));
  const canHeal = useSessionState(({ cursor }) => session.frame(cursor).links.some(({ cut }) => cut));
  // The row is aligned at its end, so a command that appears moves no other. Heal takes the place of Isolate, and keeps its focus.
  const commands: readonly StageAct[] = [
    ...(hasDownNode ? (['restart'] as const) : []),
    'write',
    'read',
    'crash',
    canHeal ? 'heal' : 'isolate',
  ];
  return (
    <div className={styles.commands} role="toolbar" aria-label={story.acts.label} data-drawing={armed}>
      <p className={styles.hint} role="status">
        <MayWait>{armed && <DrawingHint />}</MayWait>
      </p>
      <MayWait>{armed && <OneWayButton />}</MayWait>
      {(armed ? (['partition'] as const) : commands).map((command) => (
        <StageCommand key={command === 'heal' ? 'isolate' : command} command={command} isPressed={armed || undefined} playsOn={playsOn} />
      ))}
      {!armed && <PartitionMenu />}
    </div>
  );
}

interface StageCommandProps {
  readonly command: StageAct;
  readonly isPressed: boolean | undefined;
  /** Starts playback after the command, to show its effect. */
  readonly playsOn: boolean;
}

function StageCommand({ command, isPressed, playsOn }: StageCommandProps) {
  const session = useSession();
  const text = useFirstPageText();
  const label = useSessionState(({ cursor }) => actText(text, command, session.frame(cursor)));
  const isNarrow = useIsNarrow();
  // The rule of a challenge decides which commands are enabled.
  useChallengeRule();
  const canRun = useSessionState(({ status }) => status !== 'opening' && isEnabled(STAGE_ACTIONS[command], actionContext(session)));
  return (
    <Button
      className={styles.command}
      disabled={!canRun}
      aria-label={label}
      title={command === 'partition' || command === 'heal' ? text.views.commandKeys[command] : label}
      aria-pressed={isPressed}
      data-act={command}
      // The second click of a double click would undo Isolate with Heal.
      onClick={({ detail }) => (detail < 2 || command === 'write') && doAct(session, command, playsOn)}
    >
      {isNarrow ? text.views.shortActs[command] : label}
    </Button>
  );
}

function DrawingHint() {
  const session = useSession();
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (event.key === 'Escape') dropDrawingTool(session);
    };
    window.addEventListener('keydown', press, { capture: true });
    return () => window.removeEventListener('keydown', press, { capture: true });
  }, [session]);
  return useText().network.draw.hint;
}

function OneWayButton() {
  const { draw } = useText().network;
  const session = useSession();
  const { oneWay } = useDrawingTool();
  return (
    <Button
      className={styles.command}
      aria-label={draw.oneWay}
      aria-pressed={oneWay}
      title={draw.oneWayHint}
      onClick={() => toggleOneWay(session)}
    >
      {draw.oneWay}
    </Button>
  );
}
