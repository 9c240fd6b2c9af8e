/** A practice decision before the graded ones. It can be repeated, and nothing of it is stored. */
import { type ReactNode, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { actionOf, correctionsOf, decisionWords, type NodeAction, type RunOptions } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { DecisionForm, Explanation, useKeptState } from '#ui/kit/decision.ts';
import { Heading, Note, Row } from '#ui/kit/pages.ts';
import type { Result, Worksheet } from '../core/index.ts';
import { practiceDecision } from '../core/practice-decision.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';

interface WarmUpProps {
  readonly sheet: Worksheet;
  readonly work: Result;
  readonly options: RunOptions;
}

export function WarmUp(props: WarmUpProps): ReactNode {
  const { warmUp: words } = useWords(HOMEWORK_WORDS).homework;
  const [isOpen = false, setOpen] = useKeptState<boolean>(JSON.stringify(['warm-up', props.work.assignment, props.work.student]));
  return (
    <section className={`${styles.stack} ${styles.warmUp}`} aria-label={words.title}>
      <Row>
        <div className={styles.grow}>
          <Heading>{words.title}</Heading>
          <Note>{words.about}</Note>
        </div>
        <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? words.close : words.open}
        </Button>
      </Row>
      {isOpen && <Attempts {...props} />}
    </section>
  );
}

function Attempts({ sheet, work, options }: WarmUpProps): ReactNode {
  const { homework, language } = useWords(HOMEWORK_WORDS);
  const words = decisionWords(language);
  const [decision] = useState(() => practiceDecision(sheet, work, options));
  const [answer, setAnswer] = useKeptState<{ readonly action: NodeAction; readonly isJudged: boolean }>(
    JSON.stringify(['warm-up', decision]),
  );
  const question = useRef<HTMLParagraphElement>(null);
  const feedback = useRef<HTMLDivElement>(null);
  if (decision === undefined) return <Note>{homework.warmUp.none}</Note>;
  const { action = actionOf(decision), isJudged = false } = answer ?? {};
  const corrections = isJudged ? correctionsOf(words, decision, action) : [];
  const isRight = corrections.length === 0;
  const submit = (submitted: NodeAction): void => {
    flushSync(() => setAnswer({ action: submitted, isJudged: true }));
    feedback.current?.focus({ preventScroll: true });
    feedback.current?.scrollIntoView({ block: 'nearest' });
  };
  const retry = (): void => {
    setAnswer(undefined);
    question.current?.focus();
  };
  return (
    <>
      <p ref={question} tabIndex={-1}>
        {words.questionAbout(decision.node)}
      </p>
      <DecisionForm
        decision={decision}
        question={words.question}
        action={action}
        isJudged={isJudged}
        onChange={(changed) => setAnswer({ action: changed, isJudged: false })}
        onSubmit={submit}
      />
      <Explanation ref={feedback} tabIndex={-1} role="status" isRight={isRight}>
        {isJudged && (
          <>
            <strong>{isRight ? homework.solve.right : words.wrong}</strong>
            {corrections.map((sentence) => (
              <p key={sentence}>{sentence}</p>
            ))}
            <p>{isRight ? homework.warmUp.ready : homework.warmUp.replyLast}</p>
            {!isRight && (
              <Row>
                <Button onClick={retry}>{homework.warmUp.again}</Button>
              </Row>
            )}
          </>
        )}
      </Explanation>
    </>
  );
}
