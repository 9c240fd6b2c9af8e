/** The text of a paused step. It depends only on the step's frame and the one before, so it is the same however the step was reached. */
import type { Frame } from '#sim';
import { discardedFate, discardedHeadline, discardedWrites } from '../narrate/discarded.ts';
import { narrateParts } from '../narrate/narrate.ts';
import { sentences } from '../narrate/terms.ts';
import type { Catalogue } from '../text/catalogue.ts';

export interface StepText {
  /** The step's event. A violation or a discarded write takes its place, and the event then opens the reason. */
  readonly headline: string;
  readonly reason: string | undefined;
}

/** `isDetailed`: the reason also lists everything that follows from the event. */
export function stepText(frame: Frame, previous: Frame | undefined, text: Catalogue, isDetailed = false): StepText {
  const { what, because, so, details, outcomes } = narrateParts(frame, previous, text);
  const { story, screen } = text;
  const join = (...parts: readonly (string | undefined)[]): string | undefined => sentences({ text }, ...parts);
  // The reason of a program's call only lists its arguments, so its effects belong beside it.
  const hasEffects = isDetailed || because === undefined || frame.handled !== undefined;
  const reason = join(because, hasEffects ? so : undefined, isDetailed ? details : undefined);
  const discarded = discardedWrites(frame, previous);
  const [loss, fate] = [discardedHeadline(text, discarded), discardedFate(text, frame, discarded)];
  const violation = frame.violations[previous?.violations.length ?? 0];
  if (violation !== undefined) {
    const headline = story.sentence(story.headline.violation(violation.property, screen.property[violation.property]));
    return { headline, reason: join(what, reason, loss && story.sentence(loss), fate, outcomes) };
  }
  if (loss !== undefined) return { headline: story.sentence(loss), reason: join(fate, what, isDetailed ? reason : undefined, outcomes) };
  return { headline: what, reason: join(reason, outcomes) };
}
