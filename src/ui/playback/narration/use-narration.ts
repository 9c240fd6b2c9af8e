/** Chooses the headline and the reason above the picture. */

import { useEffect, useMemo } from 'react';
import { openingScenario } from '#scenario';
import type { SessionState } from '#session';
import type { FrameNumber } from '#sim';
import { lettersOf } from '#view/drawing';
import {
  lostWriteBefore,
  lostWriteHeadline,
  momentHeadline,
  type OutcomeText,
  ruleAtWork,
  type StepSentences,
  stateText,
} from '#view/step';
import { sentenceOf, withReferences } from '#view/text';
import { useFrame, useSession, useSessionState, useText } from '../../session-context.tsx';
import { isHeadlineOver, isQuiet } from '../../state/playback-headline.ts';
import { useStageScene } from '../../state/stage-scene.ts';
import { narratedRun, useStep } from '../../state/step.ts';
import { type Substep, useSubstep } from '../../state/substep.ts';

export interface ShownNarration extends StepSentences {
  /** The step that "Why?" explains; 0 if the text is about no event. */
  readonly step: FrameNumber;
}

/** Headlines are held only during playback at auto speed. */
export function isHolding({ playing, byMeaning }: SessionState): boolean {
  return playing && byMeaning;
}

const OPENING_NAME = openingScenario().name;

/** True in the run of a first visit, until the user gives a command. */
export function isFirstVisit({ name, acts }: SessionState): boolean {
  return name === OPENING_NAME && acts === 0;
}

/** Returns the sentences of the step shown. During playback that is a headline alone, which stays for as long as it takes to read. */
export function useNarration(): ShownNarration {
  const session = useSession();
  const narration = useSentences();
  const isHeld = useSessionState(isHolding);
  // An outcome follows a headline that has been read. With the outcome's length, that headline would count as unread and return.
  const headlineLetters = isHeld && narration.outcome === undefined ? lettersOf(narration.headline.text) : undefined;
  useEffect(() => {
    if (headlineLetters !== undefined) session.setPlay({ headlineLetters });
  }, [session, headlineLetters]);
  return narration;
}

function useSentences(): ShownNarration {
  const session = useSession();
  const text = useText();
  const isOpening = useSessionState(({ status }) => status === 'opening');
  const held = useSessionState((state) => (isHolding(state) ? state.telling : undefined));
  const playing = useSessionState((state) => state.playing);
  const current = useFrame();
  const run = narratedRun(session);
  const outcomeStep = held && run.outcomes?.standingStep(run, current.number, isQuiet(held));
  const step = useStep(outcomeStep ?? held?.moment?.frame);
  const chosenRegion = useSessionState((state) => state.chosenRegion);
  const showsStep = held === undefined || outcomeStep !== undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: what a step has skipped depends on the chosen region.
  const sentences = useMemo(() => (showsStep ? step.sentences(text) : undefined), [step, text, showsStep, chosenRegion]);
  const substep = useSubstep();
  // The rule could answer a question, or use a concept that a lesson has not introduced. A first visit has its own sentences.
  const isTeaching = useStageScene(({ isLesson, isAsking, isGuided }) => isLesson || isAsking || isGuided);
  const isFirstRun = useSessionState(isFirstVisit);
  const mayStateRule = !isTeaching && !isFirstRun;
  const about = (state: string): ShownNarration => ({ headline: sentenceOf(state), step: 0 });
  if (isOpening) return about(text.story.state.opening);
  if (held === undefined) {
    const shown = withSubstep(sentences ?? step.sentences(text), substep);
    const isBrief = playing && step.scene === undefined && shown.outcome === undefined;
    return { ...(isBrief ? { headline: shown.headline } : shown), step: step.frame.number };
  }
  if (held.isPrelude) return about(text.story.state.prelude);
  if (sentences?.outcome !== undefined)
    return { headline: sentences.headline, reason: sentences.outcome.now, outcome: withoutEvent(sentences.outcome), step: 0 };
  const loss = held.heldSince === null ? undefined : lostWriteBefore(run, current.number, held.heldSince);
  if (loss !== undefined) return { headline: sentenceOf(lostWriteHeadline(run, loss, text)), step: loss };
  if (held.moment === null || isHeadlineOver(held, current)) return about(stateText(text, current));
  const headline = sentenceOf(momentHeadline(run, held.moment, current.number, withReferences(text)));
  const rule = mayStateRule ? ruleAtWork(run, held.moment, text) : undefined;
  return { headline, reason: rule === undefined ? undefined : sentenceOf(rule), step: step.frame.number };
}

/** The outcome that playback shows is that of a recent step, whose event is over. */
function withoutEvent(outcome: OutcomeText): OutcomeText {
  return { ...outcome, lines: outcome.lines.filter(({ key }) => key !== 'event') };
}

function withSubstep(sentences: StepSentences, substep: Substep | undefined): StepSentences {
  if (substep === undefined) return sentences;
  const headline = sentenceOf(substep.headline);
  return substep.isScene ? { ...sentences, event: headline } : { headline, reason: sentenceOf(substep.reason) };
}
