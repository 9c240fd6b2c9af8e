/** Playback at Auto speed shows a group of steps under one headline, which stays long enough to be read. */

import { type ClusterSetup, type Frame, type FrameNumber, type Happening, type Moment, paceOf } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { discardedHeadline, discardedWrites } from './replication/discarded.ts';
import type { NarratedRun } from './run.ts';
import { TOPICS } from './topics.ts';

/** Returns the headline of a moment. Later events of its kind do not change it, because the picture and its tally count them. */
export function momentHeadline(run: NarratedRun, moment: Moment, text: Catalogue): string {
  const parts = moment.parts.filter(({ frame }, position) => position === 0 || frame <= moment.frame);
  const [first, last] = [parts[0] as Happening, parts.at(-1) as Happening];
  const ids = [...new Set(parts.map(({ node }) => node))].sort((a, b) => a - b);
  const summarize = (run.topics ?? TOPICS).map(({ summaries }) => summaries?.[moment.type]).find(Boolean);
  return summarize?.({ run, parts, first, last, ids, text, headline: text.story.headline }) ?? '';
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
