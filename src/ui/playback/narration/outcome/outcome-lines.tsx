/** The labelled lines of an outcome. A click on one goes to its step. */
import type { ReactNode } from 'react';
import type { OutcomeLine } from '#view/step';
import { useSession, useText } from '../../../session-context.tsx';
import { useRevealStage } from '../scenes/list-over-stage.ts';
import { Sentence } from '../sentence.tsx';
import styles from './outcome.module.css';

export function OutcomeLines({ lines }: { readonly lines: readonly OutcomeLine[] }): ReactNode {
  return (
    <ul className={styles.lines} data-part="outcome">
      {lines.map((line) => (
        <li key={line.key} data-line={line.key.split(' ')[0]}>
          <Line line={line} />
        </li>
      ))}
    </ul>
  );
}

function Line({ line: { label, text, step } }: { readonly line: OutcomeLine }): ReactNode {
  const session = useSession();
  const { summary } = useText();
  const revealStage = useRevealStage();
  const goToStep = (): void => {
    revealStage();
    session.seek(step);
  };
  return (
    <button type="button" className={styles.line} data-low="" data-moves-run="" title={summary.goToStep(step)} onClick={goToStep}>
      <b>{label}</b>{' '}
      <span>
        <Sentence>{text}</Sentence>
      </span>
    </button>
  );
}
