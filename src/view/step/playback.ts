/** Playback at Auto speed shows a group of steps under one headline, which stays long enough to be read. */

import { type ClusterSetup, type Frame, type FrameNumber, type Happening, type Moment, paceOf } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { discardedHeadline, discardedWrites } from './replication/discarded.ts';
import type { NarratedRun } from './run.ts';
import { keyEventSentences, stepClauses } from './step-text.ts';
import { TOPICS } from './topics.ts';

/** The end of a sentence. A dot after a space belongs to a command line. */
const FULL_STOP = /(?<! )[.。]$/;

/**
 * Returns the headline of a moment: the summary of its group, or else the headline of its step, in the short form if there is one.
 * Later events of its kind do not change it, because the picture and its tally count them.
 */
export function momentHeadline(run: NarratedRun, moment: Moment, text: Catalogue): string {
  const parts = moment.parts.filter(({ frame }, position) => position === 0 || frame <= moment.frame);
  const [first, last] = [parts[0] as Happening, parts.at(-1) as Happening];
  const ids = [...new Set(parts.map(({ node }) => node))].sort((a, b) => a - b);
  const summarize = (run.topics ?? TOPICS).map(({ summaries }) => summaries?.[moment.type]).find(Boolean);
  const summary = summarize?.({ run, parts, first, last, ids, text, headline: text.story.headline });
  // A repair by hand ends at the entry from which the follower overwrites, and the short form would not name it.
  const endsRepairByHand = moment.type === 'repair' && last.chosenBy !== undefined;
  const brief = summary ?? (endsRepairByHand ? undefined : stepClauses(run, last.frame, text).briefs?.[moment.type]);
  return (brief ?? keyEventSentences(run, last.frame, text).headline).replace(FULL_STOP, '');
}

/** An outcome can be known as late as two heartbeats after the last event of a moment. True if `frame` is later than that. */
export function isSettledAfter(moment: Moment, frame: Frame, setup: ClusterSetup): boolean {
  const { heartbeat, flight } = paceOf(setup);
  const { time } = moment.parts.findLast((part) => part.frame <= frame.number) ?? moment;
  return frame.time - time > 2 * heartbeat + flight;
}

/** Returns the headline of the write that was discarded at `step`. */
export function lostWriteHeadline(run: NarratedRun, step: FrameNumber, text: Catalogue): string {
  return discardedHeadline(text, discardedWrites(run.frame(step), run.frame(step - 1))) ?? '';
}

/** Returns the reason that a failed request's own step gives; undefined for other moments. */
export function failureReason(run: NarratedRun, { type, frame }: Moment, text: Catalogue): string | undefined {
  if (type !== 'refused' && type !== 'transfer-aborted' && type !== 'gave-up') return undefined;
  const { because, so } = stepClauses(run, frame, text);
  return because ?? so;
}
