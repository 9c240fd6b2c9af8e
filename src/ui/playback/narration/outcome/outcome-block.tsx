/** An outcome in the place of the narration. It keeps that height; the lines that do not fit open in the panel. */
import type { ReactNode } from 'react';
import type { OutcomeLine, OutcomeText } from '#view/step';
import { sentenceOf } from '#view/text';
import { useFrame, useText } from '../../../session-context.tsx';
import { openTab } from '../../../tabs.ts';
import { Sentence } from '../sentence.tsx';
import styles from './outcome.module.css';
import { OutcomeActions } from './outcome-actions.tsx';
import { OutcomeLines } from './outcome-lines.tsx';
import { useFittedLines } from './use-fitted-lines.ts';

interface OutcomeBlockProps {
  readonly outcome: OutcomeText;
  /** The user's next possible action. */
  readonly hint?: string | undefined;
  /** Stand after the headline. */
  readonly links?: ReactNode;
  readonly buttons: ReactNode;
  /** On a slide the block has larger type, and no line above its headline. */
  readonly isSlide?: boolean;
}

export function OutcomeBlock({ outcome, hint, links, buttons, isSlide = false }: OutcomeBlockProps): ReactNode {
  const { summary } = useText();
  const { number: step } = useFrame();
  const next: readonly OutcomeLine[] = hint ? [{ key: 'hint', label: summary.label.next, text: sentenceOf(hint), step, priority: 99 }] : [];
  const lines = [...outcome.lines, ...next];
  const [list, hidden] = useFittedLines(lines);
  return (
    <div className={styles.block} data-slide={isSlide}>
      <p className={styles.since}>{outcome.since}</p>
      <div className={styles.title}>
        <h2 data-violation={outcome.hasViolation}>
          <Sentence>{outcome.headline}</Sentence>
        </h2>
        {links}
      </div>
      <div className={styles.buttons}>{buttons}</div>
      <OutcomeLines ref={list} lines={lines} isFitted />
      <div className={styles.actions}>
        <AllLinesButton hidden={hidden} isSlide={isSlide} />
        <OutcomeActions outcome={outcome} />
      </div>
    </div>
  );
}

/** An embed has no panel, so it hides the button. */
export function AllLinesButton({ hidden, isSlide = false }: { readonly hidden: number; readonly isSlide?: boolean }): ReactNode {
  const { summary } = useText();
  return (
    <button
      type="button"
      className={styles.link}
      data-low=""
      data-needs-page={isSlide ? undefined : ''}
      data-all-lines={hidden}
      title={summary.allLinesHint}
      onClick={() => openTab('outcome')}
    >
      {summary.allLines(hidden)}
    </button>
  );
}
