/** Words the questions that a run can answer, in the author's language. */
import { conditionsOf, QUESTION_WORDS, type Suggestion, wordingOf } from '#scenario';
import type { CreateText } from '../text/index.ts';
import type { Offer } from './offer.ts';

export function offerOf(
  { create: { questions: words }, language }: Pick<CreateText, 'create' | 'language'>,
  suggestion: Suggestion,
): Offer {
  const conditions = conditionsOf(suggestion);
  const { type: kind, answerFrame, node } = suggestion;
  const subject =
    suggestion.type === 'vote'
      ? words.vote.subject(node, suggestion.candidate)
      : suggestion.type === 'committed'
        ? words.entry(suggestion.entry.index, suggestion.entry.term)
        : words.node(node);
  const { text, explanation } = wordingOf(QUESTION_WORDS[language], suggestion);
  const choices = (kind === 'log' ? words.log.choices : words.yesNo).map((choice, i) => ({
    text: choice,
    rule: `if ${conditions[i]}`,
    reply: '',
  }));
  const question = kind === 'winner' ? { text, condition: conditions[0] ?? '', choices: [] } : { text, choices };
  return { kind, subject, question, explanation, answerFrame };
}
