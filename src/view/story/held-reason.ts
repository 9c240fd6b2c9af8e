/** The line under a headline that playback holds. */
import type { Frame, FrameNumber, Moment } from '#sim';
import { discardedFate, discardedWrites } from '../narrate/discarded.ts';
import { sentences } from '../narrate/terms.ts';
import type { Catalogue } from '../text/catalogue.ts';
import { lineAsked } from './asked.ts';
import { headline } from './headline.ts';
import type { NarratedRun } from './narrated-run.ts';
import { eventText, type StepText } from './step-text.ts';

/** The headlines of these moments already say what happened and to whom. */
const SELF_EXPLANATORY: ReadonlySet<Moment['type']> = new Set<Moment['type']>([
  ...(['candidate', 'commit', 'crash', 'fault', 'heal', 'machine', 'network', 'partition', 'pause', 'resume'] as const),
  ...(['step-down', 'term-commit', 'typed', 'win'] as const),
]);

export function heldReason(run: NarratedRun, moment: Moment, text: Catalogue): string | undefined {
  const frameAt = (number: FrameNumber): Frame => run.frame(number);
  // The reason under a response is the command line that it answers.
  const asked = lineAsked(moment, run.moments(), frameAt);
  if (asked !== undefined) return asked;
  const step = eventText(run, run.keyEvents().at(moment.frame)?.decision ?? moment.frame, text);
  if (moment.type === 'write') return step.headline;
  const isRepeated = step.headline === text.story.sentence(headline(text, moment, frameAt, moment.frame));
  if (isRepeated || (moment.parts.length === 1 && SELF_EXPLANATORY.has(moment.type))) return step.reason;
  return sentences({ text }, step.headline, step.reason);
}

/** Describes the write that was discarded at `step`, with what its client knows by the frame `now`. */
export function lostWriteText(run: NarratedRun, step: FrameNumber, now: Frame, text: Catalogue): StepText {
  const writes = discardedWrites(run.frame(step), run.frame(step - 1)).map(({ entry, call }) => ({
    entry,
    call: now.calls.find((each) => each.call === call?.call),
  }));
  return { headline: eventText(run, step, text).headline, reason: discardedFate(text, now, writes) };
}
