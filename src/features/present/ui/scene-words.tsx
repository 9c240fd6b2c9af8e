/** The title and the second line of a presented scenario. */

import { useFrame, useSession, useSessionState, useText } from '#ui/session-context.tsx';
import { useScene } from '#ui/state/scene.ts';
import { useShownFrame } from '#ui/state/shown-frame.ts';
import { Announcer } from '#ui/text/announcer.tsx';
import { narrate } from '#view/narrate';
import { headline, stateText } from '#view/story';
import styles from './present.module.css';

interface SceneWordsProps {
  readonly isStepping: boolean;
  /** With a speaker window, the notes of the user's own scenes are shown only there. */
  readonly hasSpeakerWindow: boolean;
}

/**
 * The second line is the scene's note. It gives way to the latest key event once one follows the scene, and to the event's own sentence
 * only while the presenter steps through single events.
 */
export function SceneWords({ isStepping, hasSpeakerWindow }: SceneWordsProps) {
  const text = useText();
  const session = useSession();
  const frame = useFrame();
  const [told, previous] = useShownFrame();
  const isPlaying = useSessionState((state) => state.playing);
  const isNotePrivate = useSessionState(({ bookmarks }) => bookmarks.length > 0) && hasSpeakerWindow;
  const { scene, place, of } = useScene(frame.number);
  const moment = session.moments().findLast(({ frame: at }) => at <= frame.number);
  const keyEvent = moment && headline(text, moment, (number) => session.frame(number), frame.number);
  const title = scene?.name ?? keyEvent ?? stateText(text, frame, session.setup());
  const showsEvent = isStepping && !isPlaying && frame.number !== scene?.frame;
  const isPastScene = scene !== undefined && moment !== undefined && moment.frame > scene.frame;
  const sceneLine = scene === undefined ? undefined : isPastScene ? keyEvent : ((isNotePrivate ? undefined : scene.note) ?? keyEvent);
  const line = showsEvent
    ? narrate(told, previous, text).what
    : (sceneLine ?? (keyEvent === undefined ? '' : stateText(text, frame, session.setup())));
  return (
    <section className={styles.words} aria-label={text.screen.narration.label}>
      <p className={styles.title}>{title}</p>
      {scene !== undefined && <p className={styles.place}>{text.present.beat(place, of)}</p>}
      <p className={styles.sentence}>{line}</p>
      <Announcer text={line || title} step={frame.number} />
    </section>
  );
}
