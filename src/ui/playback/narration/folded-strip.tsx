/** The narration of a phone: the headline, as much of the reason as fits, and the buttons. Why? opens the rest over the picture. */

import { type ReactNode, useEffect, useId, useState } from 'react';
import { lettersOf } from '#view/drawing';
import { pauseAtHeadline } from '../../actions/time/step.ts';
import { Button } from '../../controls/button.tsx';
import { useEscape } from '../../controls/escape-stack.ts';
import { useSession, useText } from '../../session-context.tsx';
import { onSidePanelChange } from '../../tabs.ts';
import { explanationOf } from './explanation.ts';
import styles from './folded-strip.module.css';
import { InvitationButtons } from './invitation.tsx';
import { NextButtons } from './next-buttons.tsx';
import { OutcomeActions } from './outcome/outcome-actions.tsx';
import { OutcomeLines } from './outcome/outcome-lines.tsx';
import { SceneCountdown } from './scene-countdown.tsx';
import { Sentence } from './sentence.tsx';
import { StepAnnouncer } from './step-announcer.tsx';
import { Upcoming } from './upcoming.tsx';
import { useInvitation } from './use-invitation.ts';
import { type ShownNarration, useNarration } from './use-narration.ts';
import { WhyButtons } from './why-buttons.tsx';

/** A headline with more letters needs smaller type to fit beside the buttons. */
const LONG_HEADLINE = 38;

export function FoldedStrip({ isDetailed }: { readonly isDetailed: boolean }): ReactNode {
  const session = useSession();
  const { screen, layout } = useText();
  const narration = useNarration();
  const { headline, outcome } = narration;
  const idea = useInvitation(outcome);
  const explanation = explanationOf(narration, idea);
  const [isOpen, setOpen] = useIsReasonOpen();
  const reasonId = useId();
  const toggle = (): void => {
    // Playback has only headlines.
    if (!isOpen && session.store.getState().playing) pauseAtHeadline(session);
    setOpen(!isOpen);
  };
  return (
    <section className={styles.strip} aria-label={screen.narration.label}>
      <div className={styles.text}>
        <h2 data-long={lettersOf(headline.text) > LONG_HEADLINE} data-violation={outcome?.hasViolation}>
          <Sentence>{headline}</Sentence>
          <SceneCountdown />
        </h2>
        {explanation && (
          <p>
            <Sentence>{explanation}</Sentence>
          </p>
        )}
      </div>
      {idea && <InvitationButtons idea={idea.act === undefined ? idea : { ...idea, offersCourse: false }} />}
      <NextButtons remedy={outcome?.remedy} isDetailed={isDetailed} />
      <Button kind="plain" className={styles.why} aria-expanded={isOpen} aria-controls={isOpen ? reasonId : undefined} onClick={toggle}>
        {layout.ask.button}
      </Button>
      {isOpen && (
        <div id={reasonId} className={styles.reason} data-part="reason">
          <Reason narration={narration} />
          {isDetailed && <Upcoming />}
        </div>
      )}
      <StepAnnouncer narration={narration} />
    </section>
  );
}

/** The reason stays open while the user steps. Playback, a panel, Esc or a touch on the picture closes it. */
function useIsReasonOpen(): readonly [boolean, (isOpen: boolean) => void] {
  const session = useSession();
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  useEscape('overlay', close, () => isOpen);
  useEffect(() => {
    if (!isOpen) return undefined;
    const closeOnStage = ({ target }: Event): void => {
      if (target instanceof Element && target.closest('[data-part="stage"]')) setOpen(false);
    };
    document.addEventListener('pointerdown', closeOnStage);
    const stopPanel = onSidePanelChange(() => setOpen(false));
    const stopPlayback = session.store.subscribe(({ playing }) => playing && setOpen(false));
    return () => {
      document.removeEventListener('pointerdown', closeOnStage);
      stopPanel();
      stopPlayback();
    };
  }, [session, isOpen]);
  return [isOpen, setOpen];
}

function Reason({ narration }: { readonly narration: ShownNarration }): ReactNode {
  const { headline, reason, event, skipped, outcome, step } = narration;
  const links = step > 0 && <WhyButtons step={step} isAfterWhy />;
  if (outcome !== undefined && outcome.lines.length > 0) {
    return (
      <>
        <small>{outcome.since}</small>
        <OutcomeLines lines={outcome.lines} />
        <p className={styles.links}>
          {links}
          <OutcomeActions outcome={outcome} />
        </p>
      </>
    );
  }
  return (
    <>
      {skipped && <small>{skipped}</small>}
      <p>
        <Sentence>{reason ?? headline}</Sentence> {event && <Sentence>{event}</Sentence>}
        {links}
      </p>
    </>
  );
}
