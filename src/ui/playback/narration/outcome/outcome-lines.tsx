/** The labelled lines of an outcome. A click on one goes to its step. */
import type { ReactNode, Ref } from 'react';
import type { OutcomeLine } from '#view/step';
import { useSession, useText } from '../../../session-context.tsx';
import { Sentence } from '../sentence.tsx';
import styles from './outcome.module.css';

interface OutcomeLinesProps {
  readonly lines: readonly OutcomeLine[];
  /** The lines have a fixed height, and stand in columns where there is room. */
  readonly isFitted?: boolean;
  readonly ref?: Ref<HTMLUListElement>;
}

export function OutcomeLines({ lines, isFitted = false, ref }: OutcomeLinesProps): ReactNode {
  return (
    <ul ref={ref} className={styles.lines} data-fitted={isFitted} data-part="outcome">
      {lines.map((line) => (
        <li key={line.key} data-priority={line.priority} data-line={line.key.split(' ')[0]}>
          <Line line={line} />
        </li>
      ))}
    </ul>
  );
}

function Line({ line: { key, label, text, step } }: { readonly line: OutcomeLine }): ReactNode {
  const session = useSession();
  const { summary } = useText();
  const content = (
    <>
      <b>{label}</b>{' '}
      <span>
        <Sentence>{text}</Sentence>
      </span>
    </>
  );
  // A hint is about what comes next, so it has no step to go to.
  if (key === 'hint') return <div className={styles.line}>{content}</div>;
  return (
    <button
      type="button"
      className={styles.line}
      data-low=""
      data-moves-run=""
      title={summary.goToStep(step)}
      onClick={() => session.seek(step)}
    >
      {content}
    </button>
  );
}
