/** Where nothing is asked the lesson goes on by itself when its text has been read: for who uses a pointer, and until somebody wants to stay. */
import { type CSSProperties, useEffect, useState } from 'react';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useText } from '../../session-context.tsx';
import styles from './lesson.module.css';

interface GoOnProps {
  readonly label: string;
  /** To be read first; undefined: it goes on only when it is told to. */
  readonly text: string | undefined;
  readonly onGoOn: () => void;
  readonly onStay: () => void;
}

export function GoOn({ label, text, onGoOn, onStay }: GoOnProps) {
  const { course: words, language } = useText();
  return (
    <>
      <Button
        kind="strong"
        className={text === undefined ? undefined : styles.reading}
        style={{ '--reading': `${readingTime(text ?? '', language)}ms` } as CSSProperties}
        onAnimationEnd={onGoOn}
        onClick={onGoOn}
      >
        {label}
        <Icon name="forward" />
      </Button>
      {text !== undefined && (
        <Button kind="plain" onClick={onStay}>
          {words.stay}
        </Button>
      )}
    </>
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
