/** The numbered lines of a proof. All stay visible, and the reader can select the one that the schematic shows. */
import type { ReactNode } from 'react';
import styles from './lines.module.css';

interface ProofLinesProps {
  readonly lines: readonly string[];
  /** Counted from 1. */
  readonly selected?: number | undefined;
  /** Without it, the lines are plain text. */
  readonly onSelect?: (line: number) => void;
}

export function ProofLines({ lines, selected, onSelect }: ProofLinesProps): ReactNode {
  const Line = onSelect === undefined ? 'div' : 'button';
  return (
    <ol className={styles.lines}>
      {lines.map((text, at) => (
        <li key={text}>
          <Line aria-current={at + 1 === selected} onClick={onSelect && (() => onSelect(at + 1))}>
            <b>{at + 1}.</b> <span>{text}</span>
          </Line>
        </li>
      ))}
    </ol>
  );
}
