/** The buttons of the presentation; each has a key, and each name says which. */
import { Button } from '#ui/controls/button.tsx';
import type { IconName } from '#ui/controls/icon.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { toggleFullScreen, useFullScreenRefused } from '#ui/kit/screens.ts';
import { ViewSwitch } from '#ui/kit/stage.tsx';
import { useSessionState, useText } from '#ui/session-context.tsx';
import styles from './present.module.css';
import type { Show } from './use-show.ts';

interface PresenterControlsProps {
  readonly show: Show;
  /** False on a slide without a stage. */
  readonly hasRun: boolean;
  readonly still: boolean;
  readonly onSpeaker: () => void;
  /** The browser has refused the speaker's window. */
  readonly blocked: boolean;
}

export function PresenterControls({ show, hasRun, still, onSpeaker, blocked }: PresenterControlsProps) {
  const { present, screen, views } = useText();
  const playing = useSessionState((state) => state.playing);
  const hint = useFullScreenRefused() ? present.noFullScreen : present.laser;
  return (
    <div className={styles.controls} role="toolbar" aria-label={present.controls} data-still={still}>
      <Tool icon="start" label={present.first} onClick={show.first} />
      <Tool icon="back" label={present.previous} onClick={show.previous} />
      <Tool icon="forward" label={present.next} onClick={show.next} />
      <Tool disabled={!hasRun} icon="next" label={present.event} onClick={show.event} />
      <Tool
        disabled={!hasRun}
        icon={playing ? 'pause' : 'play'}
        label={playing ? screen.transport.pause : screen.transport.play}
        onClick={show.play}
      />
      <Tool disabled={!hasRun} icon="undo" label={present.reset} onClick={show.reset} />
      <Tool icon="ink" label={present.ink} on={show.ink} onClick={() => show.turn('ink')} />
      <Tool icon="qr" label={present.qr} on={show.qr} onClick={() => show.turn('qr')} />
      <Tool icon="contrast" label={present.contrast} on={show.contrast} onClick={() => show.turn('contrast')} />
      <Tool icon="stop" label={present.blank} on={show.dark} onClick={() => show.turn('dark')} />
      <Tool icon="look" label={present.speaker} onClick={onSpeaker} />
      <Tool icon="close" label={present.leave} onClick={show.leave} />
      <div className={styles.views}>{hasRun && <ViewSwitch iconsOnly={true} />}</div>
      <Tool icon="present" label={views.fullScreen} onClick={toggleFullScreen} />
      <p className={styles.hint} role="status">
        {blocked ? present.noPopup : hint}
      </p>
    </div>
  );
}

interface ToolProps {
  readonly icon: IconName;
  readonly label: string;
  readonly disabled?: boolean;
  readonly on?: boolean;
  readonly onClick: () => void;
}

function Tool({ icon, label, on, disabled, onClick }: ToolProps) {
  return (
    <Button kind="icon" label={label} aria-pressed={on} disabled={disabled} onClick={onClick}>
      <Icon name={icon} size={24} />
    </Button>
  );
}
