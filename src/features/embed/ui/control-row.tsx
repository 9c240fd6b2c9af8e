/** An embed's one row of controls. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useView } from '#ui/current-view.ts';
import { isAtStoryEnd, limitsOf, placeShown, playStoryOrPause, resetStory, stepStory, story } from '#ui/kit/app.ts';
import { useIsOwnRun } from '#ui/kit/free-play.ts';
import { useLesson } from '#ui/kit/lesson.ts';
import { lessonAddress, momentAddress } from '#ui/kit/links.ts';
import { ViewSwitch } from '#ui/kit/stage.tsx';
import { useFrame, useSession, useSessionState, useText } from '#ui/session-context.tsx';
import styles from './embed.module.css';
import type { EmbedOptions } from './options.ts';
import { Slider, usePlace } from './slider.tsx';

export function ControlRow({ controls, hasViews, hasPanels }: EmbedOptions): ReactNode {
  const { isChanged = false } = story.useValue();
  // A lesson moves its run by itself.
  const shown = useIsOwnRun() ? controls : [];
  return (
    <footer className={styles.row} data-changed={isChanged} data-paper="no">
      {shown.includes('play') && <Play />}
      {shown.includes('step') && <Steps />}
      {shown.includes('scrub') ? <Slider /> : <span className={styles.space} />}
      <Position />
      {isChanged && <Reset />}
      {/* With panels, the switch stands beside Compare and Details. */}
      {hasViews && controls.length > 0 && !hasPanels && <Views />}
      <Open />
    </footer>
  );
}

function Play(): ReactNode {
  const session = useSession();
  const { screen, scenes } = useText();
  const playing = useSessionState((state) => state.playing);
  usePlace();
  const paused = isAtStoryEnd(session)
    ? { label: scenes.replay, icon: 'undo' as const }
    : { label: screen.transport.play, icon: 'play' as const };
  const { label, icon } = playing ? { label: screen.transport.pause, icon: 'pause' as const } : paused;
  return (
    <Button kind="strong" className={styles.play} label={label} data-part="play" onClick={() => void playStoryOrPause(session)}>
      <Icon name={icon} size={18} />
      <span className={styles.word}>{label}</span>
    </Button>
  );
}

/** At the ends, the buttons only look disabled, so that they keep the focus. */
function Steps(): ReactNode {
  const session = useSession();
  const { transport } = useText().screen;
  usePlace();
  const [first, last] = limitsOf(session);
  const place = placeShown(session);
  const hasSubsteps = useView().name === 'inside';
  return (
    <>
      <Button kind="icon" label={transport.previous} aria-disabled={place <= first && !hasSubsteps} onClick={() => stepStory(session, -1)}>
        <Icon name="previous" size={20} />
      </Button>
      <Button kind="icon" label={transport.next} aria-disabled={place >= last && !hasSubsteps} onClick={() => stepStory(session, 1)}>
        <Icon name="next" size={20} />
      </Button>
    </>
  );
}

function Position(): ReactNode {
  const { transport, millis } = useText().screen;
  const { number, time } = useFrame();
  return (
    <span className={styles.position}>
      {transport.step} {number} · {millis(Math.round(time / 1_000) * 1_000)}
    </span>
  );
}

function Reset(): ReactNode {
  const session = useSession();
  const { frame } = useText().share;
  return (
    <Button title={frame.resetHint} onClick={() => void resetStory(session)}>
      {frame.reset}
    </Button>
  );
}

function Views(): ReactNode {
  return (
    <span className={styles.views} title={useText().views.label}>
      <Icon name="look" size={20} />
      <ViewSwitch isList />
    </span>
  );
}

function Open(): ReactNode {
  const session = useSession();
  const { open: lesson } = useLesson();
  const label = useText().share.frame.open;
  const open = async (): Promise<void> => {
    // The embed's own link has published whatever notes it holds.
    const address = await (lesson === null ? momentAddress(session, {}, true) : lessonAddress(session, lesson, {}, true));
    window.open(address, '_blank', 'noopener');
  };
  return (
    <Button kind="icon" className={styles.open} label={label} onClick={() => void open()}>
      <span className={styles.word}>{label}</span>
      <Icon name="outside" size={16} />
    </Button>
  );
}
