/** The Back and Next buttons of a lesson. Where nothing is asked, a pointer's user goes on automatically once the text has been read. */

import { type CSSProperties, type ReactNode, type Ref, useEffect, useState } from 'react';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useWords } from '../../feature-text.ts';
import styles from './lesson.module.css';

interface StepButtonsProps {
  readonly nextRef: Ref<HTMLButtonElement>;
  /** Without a label there is no Next button. */
  readonly nextLabel: string | undefined;
  /** The text after which the lesson goes on by itself, and its step. */
  readonly reading: { readonly step: number; readonly text: string } | undefined;
  /** A button without its action is disabled, but keeps its place and the focus. */
  readonly onBack: (() => void) | undefined;
  readonly onNext: (() => void) | undefined;
}

export function StepButtons({ nextRef, nextLabel, reading, onBack, onNext }: StepButtonsProps): ReactNode {
  const { course: words, language } = useWords(COURSE_WORDS);
  return (
    <div className={styles.stepButtons} data-density="roomy">
      <Button aria-disabled={onBack === undefined} onClick={onBack}>
        <Icon name="left" size={16} />
        {words.figure.back}
      </Button>
      {nextLabel !== undefined && (
        <Button ref={nextRef} kind="strong" aria-disabled={onNext === undefined} onClick={onNext}>
          {nextLabel}
          <Icon name="right" size={16} />
          {reading && (
            <span
              key={reading.step}
              className={styles.reading}
              style={{ '--reading': `${readingTime(reading.text, language)}ms` } as CSSProperties}
              onAnimationEnd={onNext}
            />
          )}
        </Button>
      )}
    </div>
  );
}

/** Milliseconds for a slow reader, with time to look at the picture. */
function readingTime(text: string, language: string): number {
  return 3_000 + text.length * (language === 'zh' ? 200 : 70);
}

/** The last press was one of a pointer: who uses keys or a screen reader has all the time. */
export function useIsPointing(): boolean {
  const [isPointing, setPointing] = useState(false);
  useEffect(() => {
    const press = ({ type }: Event) => setPointing(type === 'pointerdown');
    addEventListener('pointerdown', press, true);
    addEventListener('keydown', press, true);
    return () => {
      removeEventListener('pointerdown', press, true);
      removeEventListener('keydown', press, true);
    };
  }, []);
  return isPointing;
}
