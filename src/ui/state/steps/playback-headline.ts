/** Tells which kind of text playback at Auto speed shows. The narration and the marks both ask, so that the picture shows what the text describes. */

import type { SessionState } from '#session';
import type { Frame, FrameNumber } from '#sim';
import { recentOutcomeStep } from '#view/narrator/range';
import { isSettledAfter, lostWriteIn, type NarratedRun } from '#view/step';

type Narration = SessionState['narration'];

/** True if playback has nothing to announce but heartbeats, or further elections that fail. */
function isQuiet({ calm, heldSince, moment }: Narration): boolean {
  return calm || heldSince === null || moment?.type === 'no-majority';
}

/** Returns the recent step whose outcome playback shows. On the way to a scene, it shows none. */
export function standingOutcomeStep(run: NarratedRun, narration: Narration, cursor: FrameNumber): FrameNumber | undefined {
  return narration.comingScene === null && run.narrator !== undefined ? recentOutcomeStep(run, cursor, isQuiet(narration)) : undefined;
}

/**
 * True once the latest event's headline has given way to a sentence about the cluster's state. It stays until an outcome
 * would have appeared, because a sentence in between could not be read.
 */
export function isHeadlineOver({ calm, heldSince, moment, playedFrom }: Narration, frame: Frame, run: NarratedRun): boolean {
  if (moment === null || (heldSince === null && moment.frame < playedFrom)) return true;
  if (heldSince !== null && !calm) return false;
  // No outcome appears before the last scene.
  const awaitsNoOutcome = calm && run.scenes?.some((scene) => scene.frame > frame.number) === true;
  return awaitsNoOutcome || isSettledAfter(moment, frame, run.setup());
}

/** Returns the step of the outcome or the event that playback's headline describes; undefined if it describes a state. */
export function headlineStep(run: NarratedRun, narration: Narration, cursor: FrameNumber): FrameNumber | undefined {
  const { moment } = narration;
  const outcomeStep = standingOutcomeStep(run, narration, cursor);
  if (outcomeStep !== undefined) return outcomeStep;
  if (moment === null || moment.type === 'waiting' || isHeadlineOver(narration, run.frame(cursor), run)) return undefined;
  return lostWriteIn(run, moment, cursor) ?? moment.frame;
}
