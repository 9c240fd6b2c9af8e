/** Turns a time in a sentence into a button that shows that moment on the stage. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import type { Micros, Place, Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf } from '../view/index.ts';
import { showMoment } from './incident.ts';
import styles from './server-logs.module.css';

interface MomentProps {
  readonly at: Micros;
  readonly line: Place | undefined;
  readonly children: ReactNode;
}

export function MomentButton({ at, line, children }: MomentProps) {
  const { stage } = useWords(LOGS_WORDS).serverLogs;
  return (
    <button type="button" data-low="" className={styles.moment} title={stage.moment} onClick={() => showMoment(at, line)}>
      {children}
    </button>
  );
}

interface WithMomentsProps {
  readonly text: string;
  /** The time that the sentence names. */
  readonly at: Micros;
  readonly line: Place | undefined;
  readonly report: Report;
}

/** Matches the space between a number and its unit, which must not break. */
const UNIT = /(\d) (?=(?:ms|s|min|h)\b)/g;

/** Keeps each command-line flag on one line: a browser would break it at its hyphens. */
export function withWholeFlags(text: string): ReactNode {
  return text.split(/(--[a-z][a-z-]*)/).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a sentence never move.
      <span key={i} className={styles.whole}>
        {piece}
      </span>
    ),
  );
}

/** Renders a sentence, with the first mention of the time `at` as a button. */
export function WithMoments({ text, at, line, report }: WithMomentsProps) {
  const time = clockOf(report)(at);
  const [before = '', ...after] = text.split(time);
  if (after.length === 0) return withWholeFlags(text);
  const rest = after.join(time);
  // Keep following punctuation with the button, so that it cannot begin a line.
  const mark = /^[,;.，；。]/.exec(rest)?.[0] ?? '';
  return (
    <>
      {withWholeFlags(before)}
      <span className={styles.whole}>
        <MomentButton at={at} line={line}>
          {time}
        </MomentButton>
        {mark}
      </span>
      {withWholeFlags(rest.slice(mark.length).replace(UNIT, '$1\u00a0'))}
    </>
  );
}
