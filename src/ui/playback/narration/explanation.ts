/** Chooses the text under the headline. */
import type { Invitation } from '#view/step';
import { type Sentence, sentenceOf } from '#view/text';
import type { ShownNarration } from './use-narration.ts';

/** `idea` is the invitation that may take this place. It never hides a violation or a lost write. */
export function explanationOf({ reason, outcome }: ShownNarration, idea: Invitation | undefined): Sentence | undefined {
  const gist = outcome?.gist;
  if (idea !== undefined && gist?.isUrgent !== true) return sentenceOf(idea.text);
  return gist?.text ?? reason;
}

/** Returns the sentence about the step's own event, where the headline is about something else. At a violation, that is its cause. */
export function eventOf({ reason, event, outcome }: ShownNarration): Sentence | undefined {
  const isCause = outcome?.gist !== undefined && reason !== outcome.now;
  return isCause ? reason : event;
}
