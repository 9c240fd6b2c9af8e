/** Words the questions that a run can answer, in the author's language. */

import {
  conditionsOf,
  decisionsIn,
  decisionWords,
  isMinor,
  outcomeFrame,
  QUESTION_WORDS,
  ruleOf,
  type Suggestion,
  wordingOf,
} from '#scenario';
import type { Frame, FrameNumber } from '#sim';
import type { CreateText } from '../text/index.ts';
import type { Offer } from './offer.ts';

export function offerOf(
  { create: { questions: words }, language }: Pick<CreateText, 'create' | 'language'>,
  suggestion: Suggestion,
  keepsRules: boolean,
): Offer {
  const conditions = conditionsOf(suggestion);
  const { type: kind, answerFrame, node } = suggestion;
  const subject =
    suggestion.type === 'vote'
      ? words.vote.subject(node, suggestion.candidate)
      : suggestion.type === 'committed'
        ? words.entry(suggestion.entry.index, suggestion.entry.term)
        : words.node(node);
  const { text, explanation } = wordingOf(QUESTION_WORDS[language], suggestion, keepsRules);
  const choices = (kind === 'log' ? words.log.choices : words.yesNo).map((choice, i) => ({
    text: choice,
    rule: `if ${conditions[i]}`,
    reply: '',
  }));
  const question = kind === 'winner' ? { text, condition: conditions[0] ?? '', choices: [] } : { text, choices };
  return { kind, subject, question, explanation, answerFrame };
}

/** Offers the next decision of each node, the earliest first. */
export function decisionOffersOf(
  { create, language }: Pick<CreateText, 'create' | 'language'>,
  frames: readonly Frame[],
  now: FrameNumber,
): readonly Offer[] {
  const words = decisionWords(language);
  return decisionsIn(frames, now)
    .filter((decision) => !isMinor(decision))
    .filter(({ node }, at, all) => all.findIndex((other) => other.node === node) === at)
    .map((decision) => ({
      kind: 'decision',
      subject: create.questions.node(decision.node),
      question: { text: words.questionAbout(decision.node), condition: `decision of ${decision.node}`, choices: [] },
      explanation: ruleOf(words, decision),
      answerFrame: outcomeFrame(frames, decision),
    }));
}
