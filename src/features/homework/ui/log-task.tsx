/** One generated question for a student. The first answer is final; the reason is shown after it. */

import { type ReactNode, useId, useMemo, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import type { LogQuestion } from '../core/index.ts';
import { type Mark, nodesAnswer, type Result, type Task, variantOf } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { answerText, explanationOf, optionsOf, promptOf } from '../view/index.ts';
import { LogsTable } from './logs-table.tsx';
import styles from './question.module.css';

interface LogTaskProps {
  readonly task: Task & { readonly type: 'logs' };
  readonly work: Result;
  readonly answer: string | undefined;
  readonly mark: Mark | undefined;
  readonly onAnswer: (answer: string) => void;
}

export function LogTask({ task, work: { student, questions }, answer, mark, onAnswer }: LogTaskProps): ReactNode {
  const words = useWords(HOMEWORK_WORDS).homework;
  const question = useMemo(() => variantOf({ questions }, task, student), [questions, task, student]);
  return (
    <LogQuestionForm title={words.question.number(task.key)} note={words.solve.firstCounts} {...{ question, answer, mark, onAnswer }} />
  );
}

interface LogQuestionFormProps extends Pick<LogTaskProps, 'answer' | 'onAnswer'> {
  readonly title: string;
  readonly question: LogQuestion;
  /** Stands beside the button. */
  readonly note?: string;
  readonly mark?: Mark | undefined;
}

export function LogQuestionForm({ title, note, question, answer, mark, onAnswer }: LogQuestionFormProps): ReactNode {
  const text = useWords(HOMEWORK_WORDS);
  const { homework: words, language } = text;
  const id = useId();
  const [picked, setPicked] = useState<readonly string[]>([]);
  const isMultiple = question.kind === 'electable';
  const chosen = answer?.split(' ') ?? picked;
  const pick = (value: string, isOn: boolean): void =>
    setPicked([...picked.filter((other) => isMultiple && other !== value), ...(isOn ? [value] : [])]);
  const reasons = useMemo(() => (answer === undefined ? [] : explanationOf(language, question)), [answer, language, question]);
  return (
    <section className={styles.question} aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <LogsTable logs={question.logs} asked={question.kind === 'entry' ? question : undefined} />
      <div>
        <fieldset disabled={answer !== undefined}>
          <legend>{text.screen.sentences(promptOf(words, question))}</legend>
          {optionsOf(words, question).map(({ value, label }) => (
            <label key={value}>
              <input
                type={isMultiple ? 'checkbox' : 'radio'}
                name={id}
                checked={chosen.includes(value)}
                onChange={({ target }) => pick(value, target.checked)}
              />
              {label}
            </label>
          ))}
        </fieldset>
        {answer === undefined && (
          <Button
            kind="strong"
            disabled={picked.length === 0}
            onClick={() => onAnswer(isMultiple ? nodesAnswer(picked.map(Number)) : picked.join())}
          >
            {words.solve.submit}
          </Button>
        )}
        {answer === undefined && <span className={styles.final}>{note}</span>}
        <div role="status" className={styles.feedback} data-right={answer === question.answer}>
          {answer !== undefined && (
            <strong>{answer === question.answer ? words.solve.right : words.solve.wrong(answerText(words, question))}</strong>
          )}
          {reasons.map((reason) => (
            <p key={reason}>{reason}</p>
          ))}
          {mark?.fragment !== undefined && (
            <a href={pageAddress() + mark.fragment} target="_blank" rel="noopener">
              {words.solve.explore}
            </a>
          )}
        </div>
      </div>
    </section>
  );
}
