/** Combines an outcome with the sentences of its step. */
import type { Catalogue } from '../../text/catalogue.ts';
import { sentenceOf } from '../../text/references.ts';
import { sentences } from '../context.ts';
import type { NarratedRun } from '../run.ts';
import { describeToldOutcome } from '../scenes/scene-text.ts';
import type { StepSentences } from '../step.ts';
import { lineOf } from './describe.ts';
import type { Outcome } from './outcome.ts';

/** An outcome replaces the sentence of a routine event, and stands above that of a key event. */
export function withOutcome(
  run: NarratedRun,
  own: StepSentences,
  outcome: Outcome,
  isKey: boolean,
  isDetailed: boolean,
  text: Catalogue,
): StepSentences {
  const described = describeToldOutcome(run, outcome, text);
  const { to: step } = outcome;
  const { label } = text.summary;
  const isViolation = run.frame(step).violations.length > run.frame(step - 1).violations.length;
  const eventText = sentences({ text }, own.headline.text, isDetailed ? own.reason?.text : undefined) ?? '';
  // The reason of a violation says how it came about, and its headline is the outcome's own.
  const event = isViolation
    ? lineOf({ key: 'event', label: label.cause, text: own.reason?.text ?? eventText, step, rank: 'subject' })
    : lineOf({ key: 'event', label: label.event, text: eventText, step, rank: 'event' });
  const hasEvent = isKey && described.lines.length > 0;
  const repeatsHeadline = described.scene !== undefined && eventText === described.headline.text;
  return {
    ...own,
    headline: described.headline,
    reason: isViolation ? own.reason : described.now,
    event: isKey && !isViolation && !repeatsHeadline ? sentenceOf(text.outcome.lastEvent(eventText)) : undefined,
    outcome: hasEvent ? { ...described, lines: [...described.lines, event] } : described,
  };
}
