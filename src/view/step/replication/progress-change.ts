/** Tells a change of a follower's progress state, and a window that has filled. */

import type { FrameNumber, ProgressChange } from '#sim';
import type { Catalogue } from '../../text/catalogue.ts';
import { sentences } from '../context.ts';
import type { NarratedRun } from '../run.ts';
import type { EventSentences } from '../step-text.ts';

/** A key event keeps its headline. At any other step, the change is what the step is for, and the event opens the reason. */
export function withProgressChanges(run: NarratedRun, step: FrameNumber, own: EventSentences, text: Catalogue): EventSentences {
  const changes = run.progressStops?.()?.at(step) ?? [];
  const [first] = changes;
  if (first === undefined) return own;
  const { from, to } = first;
  const isAlike = (change: ProgressChange): boolean => change.from === from && change.to === to;
  const followers = changes.filter(isAlike).map(({ follower }) => follower);
  const { progressChange: words, views } = text;
  const isFull = from === to;
  const change = isFull ? words.windowFull(followers) : words.moves(followers, views.logs.states[from], views.logs.states[to]);
  if (run.keyEvents().at(step) !== undefined) return { headline: own.headline, reason: sentences({ text }, change, own.reason) };
  return {
    headline: change,
    reason: sentences({ text }, own.headline, isFull ? words.holdsBack(run.setup().maxInflightMsgs) : words.means[to]),
  };
}
