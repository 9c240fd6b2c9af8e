/** A question about a changed rule. The first answer is final; the program can be opened after it. */

import type { ReactNode } from 'react';
import { pageAddress } from '#page/address.ts';
import { RULE_CHANGE_OUTCOMES, RULE_CHANGES } from '#scenario';
import { useWords } from '#ui/feature-text.ts';
import { ChoiceExercise } from '#ui/kit/decision.ts';
import { useText } from '#ui/session-context.tsx';
import type { Task } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';

interface ChangeTaskProps {
  readonly task: Task & { readonly type: 'change' };
  readonly answer: string | undefined;
  readonly onAnswer: (answer: string) => void;
}

export function ChangeTask({ task: { item, text }, answer, onAnswer }: ChangeTaskProps): ReactNode {
  const { change: words, solve } = useWords(HOMEWORK_WORDS).homework;
  const language = useText().language;
  const [, , reason] = RULE_CHANGES.find(({ en }) => en[1] === item.text)?.[language] ?? [];
  return (
    <ChoiceExercise
      situation={text}
      question={words.question}
      options={RULE_CHANGE_OUTCOMES.map((value) => ({ value, label: words.outcomes[value] }))}
      answer={answer === undefined ? undefined : [answer]}
      isRight={answer === item.outcome}
      note={solve.firstCounts}
      onAnswer={(picked) => onAnswer(picked.join())}
    >
      <strong>{answer === item.outcome ? solve.right : solve.wrong(words.outcomes[item.outcome])}</strong>
      {reason}
      <a href={pageAddress() + item.link} target="_blank" rel="noopener">
        {words.open}
      </a>
    </ChoiceExercise>
  );
}
