/** Asks which version of an assignment grades the results. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Note, Section } from '#ui/kit/pages.ts';
import { fingerprintOf, type GradingVersion, isResult, type Received, type VersionChoice } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';

interface VersionQuestionProps {
  readonly choice: VersionChoice;
  readonly received: readonly Received[];
  readonly onAnswer: (version: GradingVersion) => void;
}

export function VersionQuestion({ choice: { title, options }, received, onAnswer }: VersionQuestionProps): ReactNode {
  const { version: words, untitled, compose } = useWords(HOMEWORK_WORDS).homework;
  const answered = new Set(received.flatMap((each) => (each.ok && isResult(each.document) ? each.document.assignment : [])));
  return (
    <Section title={words.question} className={styles.section}>
      <Note>{words.why(title || untitled)}</Note>
      <ul className={styles.items}>
        {options.map((option) => {
          const { id, assignment } = option;
          const details = [
            id === undefined ? words.kept : words.inTeach,
            compose.itemCount(assignment.items.length),
            answered.has(fingerprintOf(assignment)) ? words.answered : words.edited,
          ];
          return (
            <li key={id ?? fingerprintOf(assignment)}>
              <div className={styles.grow}>
                <strong>{assignment.title || untitled}</strong>
                <small>{details.join(' · ')}</small>
              </div>
              <Button onClick={() => onAnswer(option)}>{words.choose}</Button>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
