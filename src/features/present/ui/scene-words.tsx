/** The title and the second line of a presented scenario. */

import type { ReactNode } from 'react';
import { isNarrating } from '#session';
import { SlidePlace, SlideTitle } from '#ui/controls/slide-frame.tsx';
import { useScene, useScenePlace } from '#ui/kit/run.ts';
import { SceneCountdown, useIsOnTheWay } from '#ui/kit/stage.tsx';
import { useFrame, useSessionState, useText } from '#ui/session-context.tsx';
import { useSlideNarration } from './playback-words.ts';
import styles from './present.module.css';
import { outcomeWithLines, SlideNarrationAnnouncer, SlideOutcome } from './slide-outcome.tsx';

interface SceneWordsProps {
  /** With a speaker window, private notes are shown only there. */
  readonly hasSpeakerWindow: boolean;
}

/** At a scene, the second line is its note, or else the sentence of its key event. */
export function SceneWords({ hasSpeakerWindow }: SceneWordsProps): ReactNode {
  const text = useText();
  const frame = useFrame();
  const narration = useSlideNarration();
  const isOnTheWay = useIsOnTheWay();
  const { headline, reason, event, skipped } = narration;
  const outcome = outcomeWithLines(narration);
  const { scene } = useScene(frame.number);
  const { place, of } = useScenePlace(frame.number);
  const isAtScene = !useSessionState(isNarrating) && scene?.frame === frame.number;
  const line = isAtScene && hasSpeakerWindow && scene.isNotePrivate ? event : (reason ?? event);
  const time = isAtScene ? undefined : (event?.text ?? skipped);
  return (
    <section className={styles.words} aria-label={text.screen.narration.label} data-narrates={!isAtScene}>
      {outcome === undefined ? (
        <>
          <SlideTitle as="p" text={headline.text} isPassing={isOnTheWay} />
          <p className={styles.sentence}>{[line?.text, time].filter(Boolean).join(' ')}</p>
        </>
      ) : (
        <SlideOutcome outcome={outcome} />
      )}
      {place > 0 && (
        <SlidePlace>
          {text.present.beat(place, of)}
          <SceneCountdown />
        </SlidePlace>
      )}
      <SlideNarrationAnnouncer narration={narration} sentences={[line?.text, time]} />
    </section>
  );
}
