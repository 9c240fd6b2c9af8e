/** The verdict on an answer to a lesson's question. */

import type { Choice, Question } from '#scenario';
import { actionText, decisionWords } from '#scenario';
import type { Catalogue } from '#view/text';

/** `guess` is undefined when the learner asked to see the answer. */
export function verdictOf({ course: words, language }: Catalogue, { choices, decision }: Question, guess: Choice | undefined): string {
  if (guess?.isRight) return words.right;
  if (decision !== undefined && guess === undefined)
    return decisionWords(language).youDo(actionText(decisionWords(language), decision, decision.key));
  const nameOf = (some: readonly Choice[]): string =>
    some[0]?.node === 0 ? words.choice(some[0].text) : words.anyNode(some.map(({ node }) => node));
  const answer = nameOf(choices.filter(({ isRight }) => isRight));
  return guess === undefined ? words.answer(answer) : words.wrong(nameOf([guess]), answer);
}
