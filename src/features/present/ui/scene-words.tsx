/** The title and the second line of a presented scenario. */

import type { ReactNode } from 'react';
import { useScene } from '#ui/kit/run.ts';
import { useNarration } from '#ui/kit/stage.tsx';
import { useFrame, useSessionState, useText } from '#ui/session-context.tsx';
import { Announcer } from '#ui/text/announcer.tsx';
import styles from './present.module.css';

interface SceneWordsProps {
  /** With a speaker window, the notes of the user's own scenes are shown only there. */
  readonly hasSpeakerWindow: boolean;
}

/** At a scene's own step, the title is its name and the second line is its note or the step's headline. Otherwise they are the step's own text. */
export function SceneWords({ hasSpeakerWindow }: SceneWordsProps): ReactNode {
  const text = useText();
  const frame = useFrame();
  const { headline, reason } = useNarration(false);
  const isNotePrivate = useSessionState(({ bookmarks }) => bookmarks.length > 0) && hasSpeakerWindow;
  const { scene, place, of } = useScene(frame.number);
  const isAtScene = scene?.frame === frame.number;
  const note = isAtScene && !isNotePrivate ? scene.note : undefined;
  const [title, line] = isAtScene ? [scene.name, note ?? headline] : [headline, reason];
  return (
    <section className={styles.words} aria-label={text.screen.narration.label} data-narrates={!isAtScene}>
      <p className={styles.title}>{title}</p>
      {scene !== undefined && <p className={styles.place}>{text.present.beat(place, of)}</p>}
      <p className={styles.sentence}>{line}</p>
      <Announcer text={isAtScene ? (line ?? title) : title} step={frame.number} />
    </section>
  );
}
