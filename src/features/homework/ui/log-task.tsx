/** One generated question for a student. The first answer is final; the reason is shown after it. */

import { type ReactNode, useId, useMemo } from 'react';
import { pageAddress } from '#page/address.ts';
import { useWords } from '#ui/feature-text.ts';
import { ChoiceExercise } from '#ui/kit/decision.ts';
import { Heading } from '#ui/kit/pages.ts';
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
  const isMultiple = question.kind === 'electable';
  const isRight = answer === question.answer;
  const reasons = useMemo(() => (answer === undefined ? [] : explanationOf(language, question)), [answer, language, question]);
  return (
    <section className={styles.task} aria-labelledby={id}>
      <Heading id={id}>{title}</Heading>
      <ChoiceExercise
        situation={<LogsTable logs={question.logs} asked={question.kind === 'entry' ? question : undefined} />}
        question={text.screen.sentences(promptOf(words, question))}
        options={optionsOf(words, question)}
        isMultiple={isMultiple}
        answer={answer?.split(' ')}
        isRight={isRight}
        note={note}
        onAnswer={(picked) => onAnswer(isMultiple ? nodesAnswer(picked.map(Number)) : picked.join())}
      >
        <strong>{isRight ? words.solve.right : words.solve.wrong(answerText(words, question))}</strong>
        {reasons.map((reason) => (
          <p key={reason}>{reason}</p>
        ))}
        {mark?.fragment !== undefined && (
          <a href={pageAddress() + mark.fragment} target="_blank" rel="noopener">
            {words.solve.explore}
          </a>
        )}
      </ChoiceExercise>
    </section>
  );
}
