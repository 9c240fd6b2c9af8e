/** Chooses the text under the headline. */
import type { Invitation } from '#view/step';
import { type Sentence, sentenceOf } from '#view/text';
import type { ShownNarration } from './use-narration.ts';

/** `idea` is the invitation that may take this place. It never hides a violation or a lost write, and it follows the reason of a scene. */
export function explanationOf({ reason, outcome }: ShownNarration, idea: Invitation | undefined): Sentence | undefined {
  const gist = outcome?.gist;
  if (idea === undefined || gist?.isUrgent === true) return gist?.text ?? reason;
  const sceneReason = outcome?.scene !== undefined && idea.act !== 'join' ? gist?.text.text : undefined;
  return sentenceOf(sceneReason ? `${sceneReason} ${idea.remedyOnly ?? idea.text}` : idea.text);
}

/**
 * Returns the sentence about the step's own event, where the headline is about something else. At a violation, that is its cause.
 * An outcome needs this line for its own sentence, and leaves its last event to Summary, except with More detail or before it has settled.
 */
export function eventOf({ reason, event, outcome }: ShownNarration, isDetailed: boolean = false): Sentence | undefined {
  const isCause = outcome?.gist !== undefined && reason !== outcome.now;
  if (isCause) return reason;
  return outcome?.gist === undefined || isDetailed || outcome.scene?.isInterrupted ? event : undefined;
}
