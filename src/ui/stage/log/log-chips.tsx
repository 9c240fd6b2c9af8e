/** An entry and a snapshot as the logs draw them, outside the grid. The parent is positioned, and sets `--column`, `--cell` and `--cell-font`. */
import type { ReactNode } from 'react';
import type { Entry } from '#raft';
import { cellState, entryLabel } from '#view/log';
import { useText } from '../../session-context.tsx';
import { useStep } from '../../state/steps/step.ts';
import { EntryCellView } from './entry-cell.tsx';
import markStyles from './log-marks.module.css';

interface EntryChipProps {
  readonly entry: Entry;
  readonly isStable: boolean;
  readonly isCommitted: boolean;
}

export function EntryChip({ entry, isStable, isCommitted }: EntryChipProps): ReactNode {
  const label = entryLabel(useText(), entry, useStep().history, 8);
  const cell = { term: entry.term, label, ...cellState(isStable, isCommitted) };
  return <EntryCellView form="slot" cell={cell} style={{ left: 0, cursor: 'inherit' }} />;
}

export function SnapshotChip({ name, range }: { readonly name: string; readonly range: string }): ReactNode {
  return (
    <span className={markStyles.snapshot} style={{ left: 0, right: 2 }}>
      <span>{name}</span>
      <span>{range}</span>
    </span>
  );
}
