/** Tells which kind of text playback at Auto speed shows. The narration and Pause both ask, so that Pause shows what the text describes. */
import type { SessionState } from '#session';
import type { ClusterSetup, Frame } from '#sim';
import { isSettledAfter } from '#view/step';

type Telling = SessionState['telling'];

/** True if playback has nothing to announce but heartbeats, or further elections that fail. */
export function isQuiet({ calm, heldSince, moment }: Telling): boolean {
  return calm || heldSince === null || moment?.type === 'no-majority';
}

/**
 * True once the latest event's headline has given way to a sentence about the cluster's state. It stays until an outcome
 * would have appeared, because a sentence in between could not be read.
 */
export function isHeadlineOver({ calm, heldSince, moment, playedFrom }: Telling, frame: Frame, setup: ClusterSetup): boolean {
  if (moment === null || (heldSince === null && moment.frame < playedFrom)) return true;
  if (heldSince !== null && !calm) return false;
  return isSettledAfter(moment, frame, setup);
}
