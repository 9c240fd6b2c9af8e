/** The run as a story, under the picture: the headline, what the event was exactly, and the way on. */

import { Suspense } from 'react';
import { actText, headline, stateText, suggestion } from '#view/story';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useFirstPageText, useFrame, useSession, useSessionState } from '../session-context.tsx';
import { useScene } from '../state/scene.ts';
import { Announcer } from '../text/announcer.tsx';
import { commandsOf, doAct } from './acts.ts';
import { EventSentence } from './event-sentence.tsx';
import { StartButton } from './start-button.tsx';
import styles from './story.module.css';
import { WaysOn } from './ways-on.tsx';

// Sentences about single events come after the first picture.

export function Strip() {
  const session = useSession();
  const text = useFirstPageText();
  const { story } = text;
  const frame = useFrame();
  const { moment, leap, isPast, isPrelude, calm } = useSessionState((state) => state.telling);
  const playing = useSessionState((state) => state.playing);
  const { scene, place, of, next } = useScene(frame.number);
  const isAtScene = !playing && scene?.frame === frame.number;
  const isAtStart = useSessionState((state) => state.isAtStart && !playing);
  const silent = isPast && frame.nodes.every(({ state, health }) => health !== 'up' || state !== 'StateLeader');
  const told = isPrelude
    ? story.state.prelude
    : silent || calm || moment === null
      ? stateText(text, frame, session.setup())
      : headline(text, moment, (number) => session.frame(number), frame.number);
  const idea = calm ? suggestion(text, frame, commandsOf(session), session.setup()) : undefined;
  const position = [
    ...(scene === undefined ? [] : [story.scene(place, of), ...(isAtScene ? [] : [scene.name])]),
    ...(leap > 0 ? [story.state.later(text.screen.millis(leap))] : []),
  ];
  return (
    <section className={styles.strip} aria-label={story.label} data-playing={playing}>
      <div className={styles.told}>
        {position.length > 0 && (
          <p className={styles.scene} data-is-here={isAtScene}>
            {position.join(' · ')}
          </p>
        )}
        <h2 className={styles.headline}>{isAtScene ? scene.name : told}</h2>
        {isAtScene && scene.note !== undefined ? (
          <p className={styles.note}>{scene.note}</p>
        ) : idea !== undefined ? (
          <p className={styles.note}>{idea.text}</p>
        ) : (
          <Suspense fallback={<p className={styles.event} />}>
            <EventSentence silent={silent} />
          </Suspense>
        )}
      </div>
      {idea?.act !== undefined && (
        <Button kind="strong" data-moves-run="play" onClick={() => idea.act && doAct(session, idea.act)}>
          {actText(text, idea.act, frame)}
        </Button>
      )}
      {isAtStart && <StartButton />}
      {next !== undefined && idea === undefined && !isAtStart && (
        <Button kind="strong" data-moves-run="play" label={story.nextHint} onClick={() => session.play(next.frame)}>
          {story.next}
          <Icon name="forward" size={18} />
        </Button>
      )}
      <Announcer text={isAtScene ? `${scene.name}. ${scene.note ?? ''}` : told} step={moment?.frame ?? 0} />
      <Suspense>
        <WaysOn />
      </Suspense>
    </section>
  );
}
