/** Playback at Auto speed shows a group of steps under one headline, which stays long enough to be read. */

import type { FrameNumber, Happening, Moment } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import type { NarratedRun } from './run.ts';
import { eventSentences } from './step-text.ts';
import { TOPICS } from './topics.ts';

/** Later votes and copies are counted by the tally, and do not change the headline. */
export function isCounted({ type }: Moment): boolean {
  return type === 'vote' || type === 'store';
}

/** Returns the headline of a moment's steps up to `cursor`. */
export function momentHeadline(run: NarratedRun, moment: Moment, cursor: FrameNumber, text: Catalogue): string {
  const until = isCounted(moment) ? moment.frame : cursor;
  const parts = moment.parts.filter(({ frame }, position) => position === 0 || frame <= until);
  const [first, last] = [parts[0] as Happening, parts.at(-1) as Happening];
  const ids = [...new Set(parts.map(({ node }) => node))].sort((a, b) => a - b);
  const summarize = (run.topics ?? TOPICS).map(({ summaries }) => summaries?.[moment.type]).find(Boolean);
  return summarize?.({ run, parts, first, last, ids, text, headline: text.story.headline }) ?? '';
}

/** Returns the headline of the write that was discarded at `step`. */
export function lostWriteHeadline(run: NarratedRun, step: FrameNumber, text: Catalogue): string {
  return eventSentences(run.frame(step), run.frame(step - 1), text).headline;
}
