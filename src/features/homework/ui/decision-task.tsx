/** One decision for a student. The first answer is final; its rule is shown after it. */
import { type ReactNode, useMemo, useRef } from 'react';
import { flushSync } from 'react-dom';
import { pageAddress } from '#page/address.ts';
import { ACTION_PARTS, actionOf, correctionsOf, decisionWords, type NodeAction, readAction, ruleOf, writeAction } from '#scenario';
import { useWords } from '#ui/feature-text.ts';
import { DecisionForm, Explanation, useKeptState } from '#ui/kit/decision.ts';
import { Note } from '#ui/kit/pages.ts';
import { decisionOf, type Mark, type Result, type Task } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './question.module.css';

interface DecisionTaskProps {
  readonly task: Task & { readonly type: 'decision' };
  /** The task's position in the student's order, and the number of tasks in its section. */
  readonly place: readonly [number, number];
  readonly work: Result;
  readonly answer: string | undefined;
  readonly mark: Mark | undefined;
  readonly onAnswer: (answer: string) => void;
}

export function DecisionTask({ task, place, work: { student, questions }, answer, mark, onAnswer }: DecisionTaskProps): ReactNode {
  const { homework, language } = useWords(HOMEWORK_WORDS);
  const words = decisionWords(language);
  const feedback = useRef<HTMLDivElement>(null);
  const { decision } = useMemo(() => decisionOf({ questions }, task, student), [questions, task, student]);
  const [draft = actionOf(decision), setDraft] = useKeptState<NodeAction>(JSON.stringify(['homework', student, task.key, decision]));
  const submitted = answer === undefined ? undefined : readAction(answer);
  const corrections = submitted === undefined ? [] : correctionsOf(words, decision, submitted);
  const isRight = submitted !== undefined && corrections.length === 0;
  return (
    <section className={styles.task} aria-label={homework.solve.inItem(words.place(...place), Number.parseInt(task.key, 10))}>
      <h3>
        {words.place(...place)} {answer !== undefined && <span className={styles.gradedAs}>{homework.question.gradedAs(task.key)}</span>}
      </h3>
      <p>{words.questionAbout(decision.node)}</p>
      <DecisionForm
        decision={decision}
        question={words.question}
        action={submitted ?? draft}
        isJudged={answer !== undefined}
        onChange={setDraft}
        onSubmit={(action) => {
          feedback.current?.focus({ preventScroll: true });
          flushSync(() => onAnswer(writeAction(action)));
          setDraft(undefined);
          feedback.current?.scrollIntoView({ block: 'nearest' });
        }}
      />
      {answer === undefined && (
        <Note>
          {homework.solve.firstCounts} {ACTION_PARTS[decision.input.type].includes('accepts') && homework.warmUp.replyLast}
        </Note>
      )}
      <Explanation ref={feedback} tabIndex={-1} role="status" isRight={isRight}>
        {answer !== undefined && <strong>{isRight ? homework.solve.right : words.wrong}</strong>}
        {[...new Set(submitted && [...corrections, ruleOf(words, decision)])].map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {mark?.fragment !== undefined && (
          <a href={pageAddress() + mark.fragment} target="_blank" rel="noopener">
            {homework.solve.explore}
          </a>
        )}
      </Explanation>
    </section>
  );
}
