/** The row above the stage: the view switch, and the one-click commands. */
import { useEffect } from 'react';
import { actText, isDown, type StageAct, suggestion } from '#view/story';
import { Icon } from '../controls/icon.tsx';
import { MayWait } from '../loading/not-loaded.tsx';
import { useFirstPageText, useSession, useSessionState, useText } from '../session-context.tsx';
import { dropDrawingTool, toggleOneWay, useDrawingTool } from '../stage/network/drawing-tool.ts';
import { networkIconPath } from '../stage/network/network-icon.tsx';
import { useChallengeRule } from '../state/open-lesson.ts';
import { commandsOf, doAct, isPossible } from '../story/acts.ts';
import styles from './stage-bar.module.css';
import { ViewSwitch } from './view-switch.tsx';

/** Paths in a square of 20. */
const ICONS: Readonly<Record<StageAct, string>> = {
  write: 'm4 16 .8-3.600L13.500 3.700l2.800 2.800L7.600 15.200zM11.500 5.700l2.800 2.800',
  crash: 'M11 2.500 5 11h4.500L8.500 17.500 15 9h-4.500z',
  isolate:
    'M8 8h4v4H8zM7 3.200a7.500 7.500 0 0 1 6 0M16.800 7a7.500 7.500 0 0 1 0 6M13 16.800a7.500 7.500 0 0 1-6 0M3.200 13a7.500 7.500 0 0 1 0-6',
  partition: networkIconPath('scissors'),
  heal: networkIconPath('heal'),
  restart: 'M10 3v6M6.200 5.500a5.800 5.800 0 1 0 7.600 0',
};

/** `simple`: commands with labels that start playback, as in the Simple layout. `full`: as in Lab and Debug. */
export function StageBar({ commands }: { readonly commands: 'none' | 'simple' | 'full' }) {
  return (
    <div className={styles.bar} data-part="stage-bar" data-paper="no">
      <ViewSwitch />
      {commands !== 'none' && <Commands isSimple={commands === 'simple'} />}
    </div>
  );
}

function Commands({ isSimple }: { readonly isSimple: boolean }) {
  const session = useSession();
  const { story } = useFirstPageText();
  const { armed } = useDrawingTool();
  const hasDownNode = useSessionState(({ cursor }) => session.frame(cursor).nodes.some(isDown));
  const canHeal = useSessionState(({ cursor }) => session.frame(cursor).links.some(({ cut }) => cut || !isSimple));
  // The row is aligned at its end, so a command that appears moves no other: a double click never gives two commands.
  const commands: readonly StageAct[] = [
    ...(hasDownNode ? (['restart'] as const) : []),
    ...(canHeal && !isSimple ? (['heal'] as const) : []),
    'write',
    'crash',
    'isolate',
    canHeal && isSimple ? 'heal' : 'partition',
  ];
  return (
    <div className={styles.commands} role="toolbar" aria-label={story.acts.label} data-words={isSimple} data-drawing={armed}>
      <p className={styles.hint} role="status">
        <MayWait>{armed && <DrawingHint />}</MayWait>
      </p>
      <MayWait>{armed && <OneWayButton />}</MayWait>
      {(armed ? (['partition'] as const) : commands).map((command) => (
        <CommandButton key={command} command={command} isPressed={command === 'partition' ? armed : undefined} playsOn={isSimple} />
      ))}
    </div>
  );
}

interface CommandButtonProps {
  readonly command: StageAct;
  readonly isPressed: boolean | undefined;
  /** Starts playback after the command, to show its effect. */
  readonly playsOn: boolean;
}

function CommandButton({ command, isPressed, playsOn }: CommandButtonProps) {
  const session = useSession();
  const text = useFirstPageText();
  const label = useSessionState(({ cursor }) => actText(text, command, session.frame(cursor)));
  const rule = useChallengeRule();
  const isEnabled = useSessionState(
    ({ status, access, cursor }) => status !== 'opening' && access === 'write' && isPossible(command, session.frame(cursor), rule),
  );
  // A challenge has its own goal, so no command is suggested during one.
  const isSuggested = useSessionState(
    ({ telling, cursor }) =>
      rule === null && telling.calm && suggestion(text, session.frame(cursor), commandsOf(session), session.setup()).act === command,
  );
  return (
    <button
      type="button"
      className={styles.command}
      disabled={!isEnabled}
      aria-label={label}
      title={command === 'partition' || command === 'heal' ? text.views.commandKeys[command] : label}
      aria-pressed={isPressed}
      data-act={command}
      data-wanted={isSuggested && isPressed !== true}
      onClick={() => doAct(session, command, playsOn)}
    >
      <Icon path={ICONS[command]} size={16} />
      <span>{label}</span>
    </button>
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
    <button
      type="button"
      className={styles.command}
      aria-label={draw.oneWay}
      aria-pressed={oneWay}
      title={draw.oneWayHint}
      onClick={() => toggleOneWay(session)}
    >
      <Icon path={networkIconPath('one-way')} size={16} />
      <span>{draw.oneWay}</span>
    </button>
  );
}
