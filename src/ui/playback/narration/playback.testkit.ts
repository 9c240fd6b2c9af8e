/** Plays a session at Auto speed with a controlled clock, and records the text that the page would show. */

import type { TestSession } from '#testkit/session/session';
import { lettersOf } from '#view/drawing';
import { NARRATOR } from '#view/narrator/step';
import { actText, stepAt } from '#view/step';
import { EN } from '#view/text';
import { notedScenes } from '../../state/scenes/scene.ts';
import { ownCommandsOf, sceneSourceOf } from '../../state/scenes/scene-source.ts';
import { standingOutcomeStep } from '../../state/steps/playback-headline.ts';
import { hasRoomToInvite, invitationAt, offerToJoin } from './choose-invitation.ts';
import { explanationOf } from './explanation.ts';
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
    narrator: NARRATOR,
  };
}

function textOf(run, { narration, cursor }) {
  if (narration.scene !== null) return { ...stepAt(run, cursor).sentences(EN), step: cursor };
  const outcomeStep = narration.isPrelude ? undefined : standingOutcomeStep(run, narration, cursor);
  const outcome = outcomeStep === undefined ? undefined : stepAt(run, outcomeStep).sentences(EN);
  return outcome?.outcome ? { ...outcome, step: 0 } : playbackNarration(run, narration, run.frame(cursor), EN);
}

/** Gives the session its scenes, as the page does. */
export function tellScenes(session, scenes, isComplete = true) {
  session.setPlay({ isAutoSpeed: true, from: scenes[0]?.frame ?? 0, scenes, notedScenes: notedScenes(scenes, isComplete) });
}

/** Returns each headline with its sentence, its seconds, and the steps at which time stood still under it. It ends early at a headline that matches `until`. */
export async function playHeadlines(
  { session, pass }: TestSession,
  { seconds = 300, isFirstVisit = false, scenes = [], until = /$^/, calmSeconds = 4, ownAfter = undefined, ...start } = {},
) {
  const run = { ...narratedRun(session), scenes, ownCommands: ownCommandsOf(session, ownAfter) };
  const shown = [];
  const lastCommand = (session.scenario().acts.at(-1)?.after ?? -1) + 1;
  let calmFrames = 0;
  let known = {};
  tellScenes(session, isFirstVisit ? [] : scenes);
  session.setPlay({
    sceneSource: sceneSourceOf(
      () => run,
      () => EN,
    ),
  });
  session.play(undefined, start);
  for (let frame = 0; frame < (seconds * 1_000) / FRAME_MILLIS && calmFrames * FRAME_MILLIS < calmSeconds * 1_000; frame += 1) {
    // A violation pauses playback, and the user then plays on to the remaining scenes.
    if (!session.store.getState().playing && session.store.getState().cursor < scenes.at(-1)?.frame) {
      shown.push({ headline: '', pausedAt: session.store.getState().cursor, seconds: 0, holds: new Set() });
      session.play();
    }
    const state = session.store.getState();
    const { narration, cursor, playing } = state;
    if (!playing) break;
    if (known.narration !== narration || known.cursor !== cursor) known = { ...textOf(run, state), narration, cursor };
    const { headline, reason, step, waitsForReason, outcome } = known;
    const calmIdea = hasRoomToInvite(run, state, outcome) ? invitationAt(session, run.frame(cursor), outcome, EN) : undefined;
    const idea = offerToJoin(session, run.frame(cursor), known, EN) ?? calmIdea;
    const button = idea?.act ? actText(EN, idea.act, run.frame(cursor)) : outcome?.remedy?.label;
    const introduction = isFirstVisit && !narration.calm ? introductionAt(narration.moment, EN) : undefined;
    const sentenceLetters = introduction?.letters ?? (waitsForReason ? lettersOf(reason?.text ?? '') : 0);
    session.setPlay({ sentenceLetters, headlineLetters: lettersOf(headline.text) });
    const sentence = introduction?.sentence ?? explanationOf(known, idea)?.text;
    if (shown.at(-1)?.headline !== headline.text)
      shown.push({ headline: headline.text, step, cursor, sentence, narration, seconds: 0, holds: new Set(), lines: new Set() });
    for (const line of [sentence, button && `[${button}]`].filter(Boolean)) shown.at(-1).lines.add(line);
    if (until.test(headline.text)) break;
    shown.at(-1).seconds += FRAME_MILLIS / 1_000;
    if (narration.isStill) shown.at(-1).holds.add(cursor);
    calmFrames = narration.calm && cursor > lastCommand ? calmFrames + 1 : 0;
    await pass(FRAME_MILLIS);
  }
  return shown;
}
