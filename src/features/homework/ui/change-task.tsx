/** A question about a changed rule. The first answer is final; the program can be opened after it. */

import { type ReactNode, useId, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { RULE_CHANGE_OUTCOMES, RULE_CHANGES } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useText } from '#ui/session-context.tsx';
import type { Task } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './question.module.css';

interface ChangeTaskProps {
  readonly task: Task & { readonly type: 'change' };
  readonly answer: string | undefined;
  readonly onAnswer: (answer: string) => void;
}

export function ChangeTask({ task: { item, text }, answer, onAnswer }: ChangeTaskProps): ReactNode {
  const { change: words, solve } = useWords(HOMEWORK_WORDS).homework;
  const language = useText().language;
  const id = useId();
  const [picked, setPicked] = useState<string>();
  const [, , reason] = RULE_CHANGES.find(({ en }) => en[1] === item.text)?.[language] ?? [];
  return (
    <div className={styles.question}>
      <p className={styles.change}>{text}</p>
      <div>
        <fieldset disabled={answer !== undefined}>
          <legend>{words.question}</legend>
          {RULE_CHANGE_OUTCOMES.map((outcome) => (
            <label key={outcome}>
              <input type="radio" name={id} checked={(answer ?? picked) === outcome} onChange={() => setPicked(outcome)} />
              {words.outcomes[outcome]}
            </label>
          ))}
        </fieldset>
        {answer === undefined && (
          <Button kind="strong" disabled={picked === undefined} onClick={() => onAnswer(picked ?? '')}>
            {solve.submit}
          </Button>
        )}
        {answer === undefined && <span className={styles.final}>{solve.firstCounts}</span>}
        <div role="status" className={styles.feedback} data-right={answer === item.outcome}>
          {answer !== undefined && (
            <>
              <strong>{answer === item.outcome ? solve.right : solve.wrong(words.outcomes[item.outcome])}</strong>
              {reason}
              <a href={pageAddress() + item.link} target="_blank" rel="noopener">
                {words.open}
              </a>
            </>
          )}
        </div>
      </div>
    </div>
  );
}
