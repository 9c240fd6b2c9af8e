/** The header of a lesson: its title, a dot for each scene, and the ways back. */

import type { ReactNode } from 'react';
import { COURSE_WORDS } from '#view/text';
import { useWords } from '../../feature-text.ts';
import { AlgorithmName } from './algorithm-name.tsx';
import { CloseButton } from './close-button.tsx';
import type { OpenRun } from './course-run.ts';
import { EditCopy } from './edit-copy.tsx';
import styles from './lesson.module.css';
import { answerKept } from './progress/progress.ts';
import { titleOf } from './titles.ts';

interface HeadProps {
  readonly run: OpenRun;
  readonly shown: number;
  readonly onGo: (step: number) => void;
  /** Stands before the button that closes the lesson. */
  readonly children: ReactNode;
}

export function Head({ run, shown, onGo, children }: HeadProps) {
  const text = useWords(COURSE_WORDS);
  const { course: words } = text;
  const { steps, of } = run;
  // A step inside a node belongs to the scene before it. A round has one dot for each decision.
  const scenes = steps.flatMap(({ inside, question }, i) =>
    (of.kind === 'decide' ? question !== undefined : inside === undefined) ? [i] : [],
  );
  // The scene after a question reveals its answer.
  const unanswered = of.host?.onAnswer === undefined ? -1 : steps.findIndex(({ question }, i) => question && !answerKept(of, i));
  return (
    <header className={styles.head}>
      <h2>{titleOf(text, run)}</h2>
      <AlgorithmName run={run} />
      <ol className={styles.dots}>
        {scenes.map((i, place) => {
          const end = scenes[place + 1] ?? steps.length;
          const answer = steps.slice(i, end).flatMap((_step, more) => answerKept(of, i + more) ?? [])[0];
          const label = [words.step(place + 1, scenes.length), ...(answer === undefined ? [] : [words.answers[answer]])].join(', ');
          return (
            <li key={i}>
              <button
                type="button"
                aria-label={label}
                title={label}
                aria-current={i <= shown && shown < end ? 'step' : undefined}
                disabled={unanswered >= 0 && i > unanswered}
                data-low=""
                data-step-dot=""
                data-past={i < shown}
                data-answer={answer}
                onClick={() => onGo(i)}
              />
            </li>
          );
        })}
      </ol>
      {of.source === undefined && <EditCopy of={of} inHead />}
      {children}
      <CloseButton of={of} />
    </header>
  );
}
