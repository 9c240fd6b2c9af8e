/** Chooses the headline and the reason under the stage. */
import { useEffect, useSyncExternalStore } from 'react';
import { Part, type Session, type SessionState } from '#session';
import type { Frame, FrameNumber, Moment } from '#sim';
import { headline, isStartingPoint, lineAsked, type StepText, stateText } from '#view/story';
import type { Catalogue, FirstPageCatalogue } from '#view/text';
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
    return text && texts ? { ...texts.stepText(frame, previous, text, isDetailed), step: frame.number } : about('');
  }
  if (held.isPrelude) return about(firstPage.story.state.prelude);
  const isLeaderless = current.nodes.every(({ state, health }) => health !== 'up' || state !== 'StateLeader');
  if (held.moment === null || held.calm || (held.isPast && isLeaderless)) return about(stateText(firstPage, current, session.setup()));
  return {
    headline: heldHeadline(session, firstPage, held.moment, current),
    reason: text && texts && heldReason(session, text, held.moment, frame, texts.stepText(frame, previous, text)),
    step: frame.number,
  };
}

function heldHeadline(session: Session, text: FirstPageCatalogue, moment: Moment, { number }: Frame): string {
  return headline(text, moment, (each) => session.frame(each), number);
}

/** The headlines of these moments already say what happened and to whom. */
const SELF_EXPLANATORY: ReadonlySet<Moment['type']> = new Set<Moment['type']>([
  ...(['candidate', 'crash', 'fault', 'heal', 'machine', 'partition', 'pause', 'resume', 'step-down', 'typed', 'win', 'write'] as const),
]);

function heldReason(session: Session, text: Catalogue, moment: Moment, frame: Frame, step: StepText): string | undefined {
  // Under a response stands the command line that it answers.
  const asked = lineAsked(moment, session.moments(), (number) => session.frame(number));
  if (asked !== undefined) return asked;
  const isRepeated = step.headline === text.story.sentence(heldHeadline(session, text, moment, frame));
  if (isRepeated || (moment.parts.length === 1 && SELF_EXPLANATORY.has(moment.type))) return step.reason;
  return text.screen.sentences([step.headline, ...(step.reason === undefined ? [] : [step.reason])]);
}
