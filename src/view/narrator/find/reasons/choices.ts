/** The helpers with which a finder lists the possible reasons. */
import { type Candidate, type Claim, found } from '../../claims/claim.ts';
import type { Range } from '../range.ts';
import { statement } from '../state.ts';

/** The possible reasons, in the order of preference. */
export type Choices = readonly (readonly Claim[])[];

/** A single sentence, or choices, or undefined if the frames have no evidence for any. */
export type Reason = Candidate | Choices;

/** Offers the first sentence with each of the others that has evidence, and at last alone. */
export function twoSentences(first: Candidate, seconds: readonly Candidate[]): Choices {
  return [...found(...seconds).map((second) => found(first, second)), found(first)];
}

export function choicesOf(reason: Reason): Choices {
  return reason !== undefined && 'length' in reason ? reason : [found(reason)];
}

/** It explains nothing, so it is the last choice, for a step at which no reason is known. */
export function interruption({ scene }: Range): Candidate {
  return scene?.isInterrupted ? statement('interrupted') : undefined;
}
