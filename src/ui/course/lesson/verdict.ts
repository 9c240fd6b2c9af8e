/** The verdict on an answer to a lesson's question. */

import type { Choice, Question } from '#scenario';
import { actionText, decisionWords } from '#scenario';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';

interface Verdict {
  /** A wrong choice and the reply to it. They stand apart from the answer, so that the reply cannot be read as a statement about that. */
  readonly mistake?: { readonly chosen: string; readonly reply: string };
  /** Confirms the choice, or names the right one. */
  readonly answer: string;
}

/** `guess` is undefined when the learner asked to see the answer. */
export function verdictOf({ language }: Catalogue, { choices, decision }: Question, guess: Choice | undefined): Verdict {
  const { course: words } = COURSE_WORDS[language];
  if (guess?.isRight) return { answer: words.right };
  if (decision !== undefined && guess === undefined)
    return { answer: decisionWords(language).youDo(actionText(decisionWords(language), decision, decision.key)) };
  const nameOf = (some: readonly Choice[]): string =>
    some[0]?.node === 0 ? words.choice(some[0].text) : words.anyNode(some.map(({ node }) => node));
  const answer = words.answer(nameOf(choices.filter(({ isRight }) => isRight)));
  return guess === undefined ? { answer } : { mistake: { chosen: words.wrong(nameOf([guess])), reply: guess.reply }, answer };
}
