/** The parts of an exercise. It shows the situation in a `Box`, then the answer, and then the explanation. */

import { type ComponentProps, type ReactNode, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { reveal } from '../../controls/offer-focus.ts';
import { Box, Note } from '../../controls/screens/section.tsx';
import { useWords } from '../../feature-text.ts';
import styles from './exercise.module.css';

/** Takes no room while it is empty, so that it can be a live region from the start. */
export function Explanation({ isRight, ...rest }: { readonly isRight: boolean } & ComponentProps<'div'>): ReactNode {
  return <div className={styles.explanation} data-right={isRight} {...rest} />;
}

interface ChoiceExerciseProps {
  readonly situation: ReactNode;
  readonly question: string;
  readonly options: readonly { readonly value: string; readonly label: string }[];
  readonly isMultiple?: boolean;
  /** The submitted values. They cannot be changed. */
  readonly answer: readonly string[] | undefined;
  readonly isRight: boolean;
  /** Stands beside the button. */
  readonly note?: string | undefined;
  readonly onAnswer: (values: readonly string[]) => void;
  /** The explanation, which is shown after the answer. */
  readonly children: ReactNode;
}

export function ChoiceExercise(props: ChoiceExerciseProps): ReactNode {
  const { situation, question, options, isMultiple = false, answer, isRight, note, onAnswer, children } = props;
  const { course: words } = useWords(COURSE_WORDS);
  const name = useId();
  const [picked, setPicked] = useState<readonly string[]>([]);
  const pick = (value: string, isOn: boolean): void =>
    setPicked([...picked.filter((other) => isMultiple && other !== value), ...(isOn ? [value] : [])]);
  const explanation = useRef<HTMLDivElement>(null);
  const submit = (): void => {
    flushSync(() => onAnswer(picked));
    reveal(explanation.current);
  };
  return (
    <div className={styles.exercise} data-density="roomy">
      <Box className={styles.situation}>{situation}</Box>
      <fieldset className={styles.options} disabled={answer !== undefined}>
        <legend>{question}</legend>
        {options.map(({ value, label }) => (
          <label key={value} className={styles.option}>
            <input
              type={isMultiple ? 'checkbox' : 'radio'}
              name={name}
              checked={(answer ?? picked).includes(value)}
              onChange={({ target }) => pick(value, target.checked)}
            />
            {label}
          </label>
        ))}
      </fieldset>
      {answer === undefined && (
        <>
          <Button kind="strong" disabled={picked.length === 0} onClick={submit}>
            {words.submit}
          </Button>
          {note && <Note>{note}</Note>}
        </>
      )}
      <Explanation ref={explanation} role="status" isRight={isRight}>
        {answer !== undefined && children}
      </Explanation>
    </div>
  );
}
