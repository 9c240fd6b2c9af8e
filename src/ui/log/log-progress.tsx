/** A log row's figures and marks: the node's commit index, the leader's progress entry, and the AppendEntries check. */
import type { NodeView } from '#sim';
import { type AppendCheck, columnLeft, columnOf, columnOffset, type LogAxis, type LogGeometry } from '#view/log';
import { useFirstPageText, useSetup } from '../session-context.tsx';
import { inColumn } from './in-column.ts';
import styles from './log-grid.module.css';
import { NextSign } from './log-legend.tsx';

interface LogProgressProps {
  readonly node: NodeView;
  readonly leader: NodeView | undefined;
  readonly check: AppendCheck | undefined;
  readonly axis: LogAxis;
  readonly geometry: LogGeometry;
}

export function LogProgress({ node, leader, check, axis, geometry }: LogProgressProps) {
  const { logs: words } = useFirstPageText().views;
  const { hasMarks, nextColumn } = geometry;
  const progress = leader?.id === node.id ? undefined : leader?.progress.find(({ id }) => id === node.id);
  // Only etcd's leader has progress states.
  const state = useSetup().algorithm === undefined ? progress?.state : undefined;
  const end = columnLeft(geometry, axis.columns);
  const centreOf = (index: number): number => {
    const column = columnOf(axis, index);
    return index > axis.last ? end + nextColumn / 2 : (columnLeft(geometry, column) + columnLeft(geometry, column + 1)) / 2;
  };
  const hasColumn = (index: number) => index === axis.last + 1 || axis.spans.some(({ from, to }) => from <= index && index <= to);
  const label = [
    words.commitIndex(node.id, node.commit),
    ...(progress && leader ? [words.progress(leader.id, node.id, progress.next, progress.match, state && words.states[state])] : []),
  ].join('; ');
  return (
    <>
      {hasMarks && progress !== undefined && (
        <span className={styles.match} style={{ width: columnOffset(geometry, columnOf(axis, progress.match) + 1) }} />
      )}
      {hasMarks && progress !== undefined && hasColumn(progress.next) && (
        <NextSign className={styles.next} left={centreOf(progress.next)} />
      )}
      {hasMarks && progress?.next === axis.last + 1 && <span className={styles.nextSlot} style={{ left: end, width: nextColumn - 2 }} />}
      {check !== undefined && check.prevLogIndex <= axis.last && hasColumn(check.prevLogIndex) && (
        <span
          className={styles.check}
          data-check={check.result}
          data-index={check.prevLogIndex}
          {...inColumn(geometry, columnOf(axis, check.prevLogIndex))}
        >
          <CheckSign result={check.result} />
        </span>
      )}
      {/* biome-ignore lint/a11y/useSemanticElements: part of the grid. */}
      <span className={styles.stats} role="gridcell" tabIndex={-1} aria-label={label} title={label}>
        <b>{node.commit}</b>
        <span>{progress?.next}</span>
        <span>{progress?.match}</span>
        <span>{state && words.states[state]}</span>
      </span>
    </>
  );
}

const SIGNS: Readonly<Record<AppendCheck['result'], string>> = {
  pending: 'M4.200 4.600a1.800 1.800 0 1 1 2.600 1.600C6.200 6.500 6 6.800 6 7.200M6 9.200v.01',
  passed: 'm3.200 6.200 2 2 3.600-4.200',
  failed: 'm3.800 3.800 4.400 4.400m0-4.400L3.800 8.200',
};

function CheckSign({ result }: { readonly result: AppendCheck['result'] }) {
  return (
    <svg viewBox="0 0 12 12" aria-hidden="true">
      <circle cx="6" cy="6" r="6" fill="currentColor" />
      <path d={SIGNS[result]} fill="none" stroke="var(--surface)" strokeWidth="1.500" strokeLinecap="round" />
    </svg>
  );
}
