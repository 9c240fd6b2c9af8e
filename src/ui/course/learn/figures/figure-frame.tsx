/** A figure that advances in its chapter: a text, a picture, and buttons or choices. Its height never changes. */

import { type KeyboardEvent, type MouseEvent, type ReactNode, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Choice } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { arrowDirection } from '../../../controls/arrow-direction.ts';
import { Button } from '../../../controls/button.tsx';
import { Icon } from '../../../controls/icon.tsx';
import { withWholeAssignments } from '../../../controls/whole-assignments.ts';
import { useWords } from '../../../feature-text.ts';
import type { FigureQuestion } from '../../content/runs/plain-questions.ts';
import styles from './figure.module.css';

interface FigureFrameProps {
  readonly ref: RefObject<HTMLElement | null>;
  readonly id: string;
  readonly title: string;
  /** The learner's progress, and the link to the laboratory. */
  readonly status: ReactNode;
  readonly link: ReactNode;
  /** Undefined before the figure has started. */
  readonly place: { readonly at: number; readonly count: number } | undefined;
  readonly text: ReactNode;
  /** Every text that the figure can show. The longest sets the height. */
  readonly texts: readonly string[];
  /** Replaces the text. Its choices have a row of their own, so that a repeated click on Next or Back never picks one. */
  readonly question: FigureQuestion | undefined;
  readonly onChoose: (choice: Choice) => void;
  readonly onBack: () => void;
  /** At the last stop it starts again. */
  readonly onNext: () => void;
  readonly nextLabel?: string | undefined;
  readonly children: ReactNode;
}

export function FigureFrame(props: FigureFrameProps): ReactNode {
  const { ref, id, title, status, link, place, text, texts, question, onChoose, onBack, onNext, nextLabel, children } = props;
  const { course: words } = useWords(COURSE_WORDS);
  const [missed, setMissed] = useState<{ readonly question: string; readonly choice: Choice }>();
  const mistake = missed?.question === question?.text ? missed?.choice : undefined;
  const canGoBack = place !== undefined && place.at > 0;
  const isLast = place !== undefined && place.at === place.count - 1;
  const choose = (choice: Choice): void => {
    setMissed(choice.isRight ? undefined : { question: question?.text ?? '', choice });
    onChoose(choice);
  };
  const onNextClick = (event: MouseEvent): void => {
    // Replay takes the place of Next, so a double click would restart the run before its last scene is read.
    const isReplay = isLast && nextLabel === undefined;
    if (isReplay && event.detail > 1) return;
    if (question === undefined) onNext();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = arrowDirection(event);
    if (direction === undefined) return;
    event.preventDefault();
    if (direction === -1 && canGoBack) onBack();
    if (direction === 1 && question === undefined && !isLast) onNext();
  };
  useKeptFocus(ref, question === undefined);
  return (
    <figure ref={ref} className={styles.figure} aria-label={title} tabIndex={-1} data-figure={id} data-kind="run" onKeyDown={onKeyDown}>
      <div className={styles.head}>
        <b>{title}</b>
        {status}
      </div>
      <div className={styles.text}>
        {[...new Set(texts)].map((each) => (
          <span key={each} data-text={withWholeAssignments(each)} aria-hidden="true" />
        ))}
        <p aria-live="polite">
          {question === undefined ? text : <strong>{withWholeAssignments(question.text)} </strong>}
          {mistake !== undefined && <span className={styles.mistake}>{`${words.figure.wrong} ${mistake.reply}`}</span>}
        </p>
      </div>
      <div className={styles.body}>
        <div className={styles.picture} data-density="dense">
          {children}
        </div>
        {question === undefined ? (
          <small className={styles.place}>{place && words.partlyDone(place.at + 1, place.count)}</small>
        ) : (
          <fieldset className={styles.choices} aria-label={question.text}>
            {question.choices.map((choice) => (
              <Button key={choice.text} data-wrong={choice.text === mistake?.text} onClick={() => choose(choice)}>
                {choice.text}
              </Button>
            ))}
          </fieldset>
        )}
      </div>
      <div className={styles.foot}>
        {link}
        <Button kind="plain" aria-disabled={!canGoBack} data-back="" onClick={() => canGoBack && onBack()}>
          <Icon name="left" size={16} />
          {words.figure.back}
        </Button>
        <Button kind={isLast ? 'quiet' : 'strong'} aria-disabled={question !== undefined} data-next="" onClick={onNextClick}>
          {nextLabel ?? (isLast ? words.again : words.figure.next)}
        </Button>
      </div>
    </figure>
  );
}

/** Choices come and go. The focus stays in the figure, but not on a choice, which a second Enter would pick. */
function useKeptFocus(figure: RefObject<HTMLElement | null>, canGoOn: boolean): void {
  const hadFocus = useRef(false);
  hadFocus.current = figure.current?.contains(document.activeElement) ?? false;
  useLayoutEffect(() => {
    if (!hadFocus.current || document.activeElement?.matches('[data-back]')) return;
    const target = canGoOn ? figure.current?.querySelector<HTMLElement>('[data-next]') : figure.current;
    target?.focus({ preventScroll: true });
  }, [figure, canGoOn]);
}
