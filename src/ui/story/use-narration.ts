/** Chooses the headline and the reason under the stage. */
import { useEffect, useSyncExternalStore } from 'react';
import { Part, type SessionState } from '#session';
import type { FrameNumber } from '#sim';
import { headline, isStartingPoint, lostWriteBefore, type StepText, stateText } from '#view/story';
import { useFirstPageText, useFrame, useSession, useSessionState, useTextIfLoaded } from '../session-context.tsx';
import { useShownFrame } from '../state/shown-frame.ts';

export const STEP_TEXTS = new Part(() => import('./step-texts.ts'));

export interface ShownNarration extends StepText {
  /** The step that "Why?" explains; 0 if the text is about no event. */
  readonly step: FrameNumber;
}

/** Headlines are held only during playback at auto speed. */
export function isHolding({ playing, byMeaning }: SessionState): boolean {
  return playing && byMeaning;
}

/** Returns the text of the step shown, or that of the last key event while headlines are held. */
export function useNarration(isDetailed: boolean): ShownNarration {
  const session = useSession();
  const firstPage = useFirstPageText();
  const text = useTextIfLoaded();
  const texts = useSyncExternalStore(STEP_TEXTS.subscribe, () => STEP_TEXTS.code());
  useEffect(() => void STEP_TEXTS.fetch(), []);
  const isOpening = useSessionState(({ status }) => status === 'opening');
  const held = useSessionState((state) => (isHolding(state) ? state.telling : undefined));
  const current = useFrame();
  const [frame, previous] = useShownFrame(held?.moment?.frame);
  const about = (state: string): ShownNarration => ({ headline: state, reason: undefined, step: 0 });
  if (isOpening) return about(firstPage.story.state.opening);
  if (held === undefined) {
    if (isStartingPoint(current)) {
      return { headline: firstPage.story.state.start, reason: text && texts?.narrate(frame, previous, text).because, step: frame.number };
    }
    if (text === undefined || texts === undefined) return about('');
    return {
      ...(isDetailed ? texts.stepText(frame, previous, text, true) : texts.keyStepText(session, frame.number, text)),
      step: frame.number,
    };
  }
  if (held.isPrelude) return about(firstPage.story.state.prelude);
  const loss = lostWriteBefore(session, current.number);
  if (loss !== undefined && text && texts) return { ...texts.lostWriteText(session, loss, current, text), step: loss };
  const isLeaderless = current.nodes.every(({ state, health }) => health !== 'up' || state !== 'StateLeader');
  if (held.moment === null || held.calm || (held.isPast && isLeaderless)) return about(stateText(firstPage, current, session.setup()));
  return {
    headline: headline(firstPage, held.moment, (number) => session.frame(number), current.number),
    reason: text && texts?.heldReason(session, held.moment, text),
    step: frame.number,
  };
}
