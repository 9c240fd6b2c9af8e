/** Words the questions that a run can answer, in the author's language. */
import { conditionsOf, type Suggestion } from '#scenario';
import type { CreateText } from '../text/index.ts';
import type { Offer } from './offer.ts';

export function offerOf({ create: { questions: words } }: Pick<CreateText, 'create'>, suggestion: Suggestion): Offer {
  const conditions = conditionsOf(suggestion);
  const { type: kind, answerFrame, node } = suggestion;
  const subject =
    suggestion.type === 'vote'
      ? words.vote.subject(node, suggestion.candidate)
      : suggestion.type === 'committed'
        ? words.entry(suggestion.entry.index, suggestion.entry.term)
        : words.node(node);
  const offer = (text: string, choices: readonly string[], explanation: string): Offer => {
    const question = { text, choices: choices.map((choice, i) => ({ text: choice, rule: `if ${conditions[i]}`, reply: '' })) };
    return { kind, subject, question, explanation, answerFrame };
  };
  switch (suggestion.type) {
    case 'winner': {
      const question = { text: words.winner.text, condition: conditions[0] ?? '', choices: [] };
      return { kind, subject, question, explanation: words.winner.explanation(node, suggestion.term), answerFrame };
    }
    case 'vote': {
      const { candidate, term, outcome } = suggestion;
      return offer(words.vote.text(node, candidate, term), words.yesNo, words.vote.explanations[outcome](node, candidate));
    }
    case 'committed': {
      const { entry, witness } = suggestion;
      const explanation = witness === undefined ? words.committed.no : words.committed.yes(witness);
      return offer(words.committed.text(entry.index, entry.term, node), words.yesNo, explanation);
    }
    case 'log':
      return offer(words.log.text(node), words.log.choices, words.log.explanations[suggestion.change](node));
  }
}
