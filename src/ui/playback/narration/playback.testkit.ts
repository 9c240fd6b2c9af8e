/** Plays a session at Auto speed with a controlled clock, and records the text that the page would show. */
import type { Desk } from '#testkit/session/session';
import { lettersOf } from '#view/drawing';
import { OUTCOMES, stepAt } from '#view/step';
import { EN } from '#view/text';
import { isQuiet } from '../../state/playback-headline.ts';
import { introductionAt } from './introduction.ts';
import { playbackNarration } from './playback-narration.ts';

const FRAME_MILLIS = 16;

export function narratedRun(session) {
  return {
    frame: (number) => session.frame(number),
    keyEvents: () => session.keyEvents(),
    stopEvents: () => session.stopEvents(),
    moments: () => session.moments(),
    setup: () => session.setup(),
    outcomes: OUTCOMES,
  };
}

/** Returns each headline with its sentence, its seconds, and the steps at which time stood still under it. */
export async function playHeadlines({ session, pass }: Desk, { seconds = 150, isFirstVisit = false } = {}) {
  const run = narratedRun(session);
  const shown = [];
  const lastCommand = (session.scenario().acts.at(-1)?.after ?? -1) + 1;
  let calmFrames = 0;
  session.setPlay({ byMeaning: true });
  session.play();
  for (let frame = 0; frame < (seconds * 1_000) / FRAME_MILLIS && calmFrames < 250; frame += 1) {
    const { telling, cursor, playing } = session.store.getState();
    if (!playing) break;
    const outcomeStep = telling.isPrelude ? undefined : run.outcomes.standingStep(run, cursor, isQuiet(telling));
    const outcome = outcomeStep === undefined ? undefined : stepAt(run, outcomeStep).sentences(EN);
    const { headline, step } = outcome?.outcome ? { ...outcome, step: 0 } : playbackNarration(run, telling, session.frame(cursor), EN);
    const introduction = isFirstVisit && !telling.calm ? introductionAt(telling.moment, EN) : undefined;
    session.setPlay({ introductionLetters: introduction?.letters ?? 0, headlineLetters: lettersOf(headline.text) });
    if (shown.at(-1)?.headline !== headline.text)
      shown.push({ headline: headline.text, step, cursor, sentence: introduction?.sentence, seconds: 0, holds: new Set() });
    shown.at(-1).seconds += FRAME_MILLIS / 1_000;
    if (telling.isStill) shown.at(-1).holds.add(cursor);
    calmFrames = telling.calm && cursor > lastCommand ? calmFrames + 1 : 0;
    await pass(FRAME_MILLIS);
  }
  return shown;
}
