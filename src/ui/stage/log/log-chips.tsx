/** An entry and a snapshot as the logs draw them, outside the grid. The parent is positioned, and sets `--column`, `--cell` and `--cell-font`. */
import type { CSSProperties, ReactNode } from 'react';
import type { Entry } from '#raft';
import { termLook } from '#view/frame';
import { entryLabel, termText } from '#view/log';
import { useText } from '../../session-context.tsx';
import { useStep } from '../../state/step.ts';
import cellStyles from './log-cell.module.css';
import markStyles from './log-marks.module.css';

interface EntryChipProps {
  readonly entry: Entry;
  readonly isStable: boolean;
  readonly isCommitted: boolean;
}

export function EntryChip({ entry, isStable, isCommitted }: EntryChipProps): ReactNode {
  const label = entryLabel(useText(), entry, useStep().history, 8);
  const { slot, striped } = termLook(entry.term);
  const style = { left: 0, cursor: 'inherit', '--fill': `var(--term-${slot})`, '--ink-on': `var(--term-${slot}-ink)` } as CSSProperties;
  return (
    <span className={cellStyles.cell} style={style} data-stable={isStable} data-committed={isCommitted} data-striped={striped}>
      <span className={cellStyles.term} data-alone={label === '' || undefined}>
        {termText(entry.term, label)}
      </span>
      <span className={cellStyles.value}>{label}</span>
    </span>
  );
}

export function SnapshotChip({ name, range }: { readonly name: string; readonly range: string }): ReactNode {
  return (
    <span className={markStyles.snapshot} style={{ left: 0, right: 2 }}>
      <span>{name}</span>
      <span>{range}</span>
    </span>
  );
}
