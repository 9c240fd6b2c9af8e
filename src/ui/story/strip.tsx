/** The narration under the stage: one headline and its reason, and the button that continues. */

import { type ReactNode, Suspense } from 'react';
import type { FrameNumber } from '#sim';
import { actText, suggestion } from '#view/step';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useFirstPageText, useFrame, useSession, useSessionState, useText } from '../session-context.tsx';
import { randomFaults } from '../state/random-faults.ts';
import { useScene } from '../state/scene.ts';
import { askDifference, askWhy } from '../why/asking.ts';
import { useDifference } from '../why/use-difference.ts';
import { commandsOf, doAct } from './acts.ts';
import { Sentence } from './sentence.tsx';
import { StartButton } from './start-button.tsx';
import { StepAnnouncer } from './step-announcer.tsx';
import styles from './story.module.css';
import { UndoButton } from './undo-button.tsx';
import { Upcoming } from './upcoming.tsx';
import { isHolding, useNarration } from './use-narration.ts';
import { WaysOn } from './ways-on.tsx';

/** `isDetailed`: adds the event's further effects and the next event. */
export function Strip({ isDetailed }: { readonly isDetailed: boolean }): ReactNode {
  const session = useSession();
  const text = useFirstPageText();
  const { story } = text;
  const frame = useFrame();
  const playing = useSessionState((state) => state.playing);
  const leap = useSessionState((state) => (isHolding(state) ? state.telling.leap : 0));
  const isCalm = useSessionState((state) => isHolding(state) && state.telling.calm);
  const isAtStart = useSessionState((state) => state.isAtStart && !playing);
  const narration = useNarration();
  const { headline, reason, event, skipped, step } = narration;
  const { scene, place, of, next } = useScene(frame.number);
  const isAtScene = !playing && scene?.frame === frame.number;

  const hasRandomFaults = randomFaults.useValue().isOn;
  const idea = isCalm && !hasRandomFaults ? suggestion(text, frame, commandsOf(session), session.setup()) : undefined;
  const position = [
    ...(scene === undefined ? [] : [story.scene(place, of)]),
    playing ? undefined : skipped,
    ...(leap > 0 ? [story.state.fastForward] : []),
  ];
  const links = (
    <>
      <Suspense>{step > 0 && <WhyLinks step={step} />}</Suspense>
      <UndoButton />
    </>
  );
  return (
    <section className={styles.strip} aria-label={text.screen.narration.label} data-playing={playing} data-at-scene={isAtScene}>
      {idea?.act !== undefined && (
        <Button kind="strong" data-moves-run="play" onClick={() => idea.act && doAct(session, idea.act)}>
          {actText(text, idea.act, frame)}
        </Button>
      )}
      {isAtStart && <StartButton />}
      {next !== undefined && !isAtStart && !isDetailed && (
        <Button
          kind={idea === undefined ? 'strong' : 'quiet'}
          data-moves-run="play"
          label={story.nextHint}
          onClick={() => session.play(next.frame)}
        >
          {story.next}
          <Icon name="forward" size={18} />
        </Button>
      )}
      <Suspense>{!isDetailed && <WaysOn />}</Suspense>
      <div className={styles.told}>
        <p className={styles.scene} data-sentence={!playing && skipped !== undefined}>
          {position.filter(Boolean).join(' · ')}
        </p>
        <h2 className={styles.headline}>
          <Sentence>{headline}</Sentence>
        </h2>

        <p className={styles.reason}>
          <span>{reason === undefined ? idea?.text : <Sentence>{reason}</Sentence>}</span>
          {event === undefined && links}
        </p>
        {event !== undefined && (
          <p className={styles.event}>
            <span>
              <Sentence>{event}</Sentence>
            </span>
            {links}
          </p>
        )}
        {isDetailed && <Upcoming />}
      </div>
      <StepAnnouncer narration={narration} />
    </section>
  );
}

function WhyLinks({ step }: { readonly step: FrameNumber }): ReactNode {
  const session = useSession();
  const { layout, differences } = useText();
  const difference = useDifference();
  const ask = (): void => {
    // A held headline is about an earlier step.
    if (isHolding(session.store.getState())) session.seek(step);
    askWhy(session);
  };
  return (
    <>
      {' '}
      <button type="button" className={styles.why} data-needs-page="" aria-label={layout.ask.title} title={layout.ask.title} onClick={ask}>
        {layout.ask.button}
      </button>
      {difference !== undefined && (
        <button type="button" className={styles.why} data-needs-page="" title={difference} onClick={() => askDifference(session)}>
          {differences.title}
        </button>
      )}
    </>
  );
}
