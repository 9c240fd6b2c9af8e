/** The log grid: one row for each node, one column for each index. Only the columns in sight are rendered. */

import { type CSSProperties, type RefObject, useContext, useEffect, useId, useMemo } from 'react';
import type { Index } from '#raft';
import { type Frame, leaderOf, type NodeView } from '#sim';
import { lettersOf } from '#view/drawing';
import { successorOf } from '#view/frame';
import type { AppendCheck, AxisColumn, LogAxis, LogGeometry, LogPlace } from '#view/log';
import {
  axisColumns,
  brokenAt,
  columnFrom,
  columnLeft,
  columnOf,
  columnOffset,
  commonPrefixEnd,
  logAxis,
  logGeometry,
  logRows,
  recentCommandLetters,
  rowMembers,
} from '#view/log';
import { marksOf } from '#view/step';
import { EtcdOnly } from '../controls/etcd-only.tsx';
import { useView } from '../current-view.ts';
import { useFirstPageText, useSessionState, useSetup } from '../session-context.tsx';
import { useHighlight } from '../state/highlight.ts';
import { SlideContext } from '../state/slide.ts';
import { useMarks } from '../state/step.ts';
import { FOLD_FROM } from './columns.ts';
import { inColumn } from './in-column.ts';
import styles from './log-grid.module.css';
import { LogRowView } from './log-row.tsx';
import { QuorumLine, UncommittedHint } from './quorum-line.tsx';
import { revealColumn, useWalk } from './use-walk.ts';

/** Columns rendered beyond each edge of the viewport. */
const SPARE = 6;
const DIGIT_WIDTH = 8;

interface LogGridProps {
  readonly frame: Frame;
  readonly previous: Frame | undefined;
  readonly place: LogPlace;
  readonly checks: readonly AppendCheck[];
  readonly view: { readonly left: number; readonly width: number; readonly height: number };
  /** The element that scrolls. */
  readonly box: RefObject<HTMLDivElement | null>;
}

export function LogGrid({ frame, previous, place, checks, view, box }: LogGridProps) {
  const { screen } = useFirstPageText();
  const outlined = marksOf(useMarks(), 'cell');
  const id = useId();
  const playing = useSessionState((state) => state.playing);
  const lit = useHighlight();
  const isBroken = useMemo(() => brokenAt(frame), [frame]);
  const axis = useMemo(() => logAxis(frame), [frame]);
  const isFolded = frame.nodes.length >= FOLD_FROM;
  const geometry = useGeometry(frame, axis, place, view);
  const { column, names, snapshots, stats, width } = geometry;
  const firstColumn = columnFrom(geometry, view.left);
  const columns = axisColumns(axis, Math.max(0, firstColumn - SPARE), columnFrom(geometry, view.left + view.width) + SPARE);
  const rows = logRows(frame, previous, columns, isFolded);
  const { press, active } = useWalk(id, rows, axis, geometry, box);
  const pointed = usePointedIndex(place, axis, geometry, box);
  const firstSeen = columns.find((each) => 'index' in each && each.column >= firstColumn);
  const leader = leaderOf(frame);
  const sizes = { '--names': `${names}px`, '--snapshots': `${snapshots}px`, '--column': `${column}px`, '--stats': `${stats}px` };
  const heights = { '--row': `${geometry.row}px`, '--cell': `${geometry.cell}px`, '--cell-font': `${geometry.fontSize}px` };
  return (
    <div
      className={styles.sheet}
      style={
        {
          ...sizes,
          ...heights,
          '--folded': `${geometry.foldedColumn}px`,
          width: width + padding(width - view.width, geometry),
        } as CSSProperties
      }
      data-place={place}
      data-playing={playing}
      data-compact={geometry.isCompact}
      data-commit={geometry.showsCommit}
      data-content={!geometry.showsCommands ? 'term' : geometry.isOneLine ? 'line' : 'both'}
    >
      {/* biome-ignore lint/a11y/useSemanticElements: a table cannot leave out the columns that are not seen. */}
      <div
        className={styles.rows}
        role="grid"
        aria-label={screen.log.caption}
        aria-colcount={axis.columns + (axis.snapshots ? 2 : 1)}
        aria-rowcount={rows.length + 1}
        aria-activedescendant={active}
        tabIndex={0}
        onKeyDown={press}
      >
        <IndexRow axis={axis} columns={columns} geometry={geometry} pointed={pointed} leader={leader} />
        {rows.map((row, i) => (
          <LogRowView
            key={row.node.id}
            gridId={id}
            row={row}
            place={i + 2}
            axis={axis}
            geometry={geometry}
            lit={lit}
            subjects={outlined.filter(({ node }) => row.members.includes(node)).map(({ index }) => index)}
            isBroken={isBroken}
            leader={leader}
            check={checks.find(({ node }) => node === row.node.id)}
            stale={successorOf(frame, row.node) !== undefined}
            seenFrom={firstSeen !== undefined && 'index' in firstSeen ? firstSeen.index : 0}
          />
        ))}
      </div>
      {pointed !== undefined && <span className={styles.pointed} {...inColumn(geometry, columnOf(axis, pointed))} />}
      {place === 'main' && <QuorumLine frame={frame} axis={axis} geometry={geometry} view={view} />}
      {place === 'panel' && <UncommittedHint frame={frame} left={view.left + names} />}
      {axis.columns === 0 && !axis.snapshots && view.width > 240 && (
        <p className={styles.empty} style={{ width: Math.min(320, (place === 'main' ? width : view.width) - stats - names - 12) }}>
          {screen.log.empty}
        </p>
      )}
    </div>
  );
}

function useGeometry(frame: Frame, axis: LogAxis, place: LogPlace, view: LogGridProps['view']): LogGeometry {
  return logGeometry(place, view, {
    columns: axis.columns,
    prefixColumns: columnOf(axis, commonPrefixEnd(frame)) + 1,
    rows: rowMembers(frame, frame.nodes.length >= FOLD_FROM).length,
    hasSnapshots: axis.snapshots,
    highestTerm: Math.max(...frame.nodes.map(({ term }) => term)),
    lastIndex: axis.last,
    commandLetters: recentCommandLetters(useFirstPageText(), frame),
    labelLetters: Math.max(0, ...(useSetup().given ?? []).map(({ label }) => (label === undefined ? 0 : lettersOf(label) + 2))),
    hidesStates: useSetup().algorithm !== undefined,
    hidesProgress: useContext(SlideContext)?.showsProgress === false,
  });
}

/** Returns the space to add after the last column, so that the names cut no column when the grid is scrolled to its end. */
function padding(hidden: number, geometry: LogGeometry): number {
  return hidden <= 0 ? 0 : columnOffset(geometry, columnFrom(geometry, hidden)) - hidden;
}

/** Returns the index that the scene highlights, if a log has it, and scrolls to it. */
function usePointedIndex(place: LogPlace, axis: LogAxis, geometry: LogGeometry, box: LogGridProps['box']): Index | undefined {
  const { target = 0 } = useView();
  const index = place === 'main' && axis.spans.some(({ from, to }) => from <= target && target <= to) ? target : undefined;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the user may scroll away afterwards.
  useEffect(() => {
    if (index !== undefined) revealColumn(box.current, columnOf(axis, index), geometry);
  }, [index, geometry.column]);
  return index;
}

interface IndexRowProps {
  readonly axis: LogAxis;
  readonly columns: readonly AxisColumn[];
  readonly geometry: LogGeometry;
  readonly pointed: Index | undefined;
  readonly leader: NodeView | undefined;
}

function IndexRow({ axis, columns, geometry, pointed, leader }: IndexRowProps) {
  const { screen, stage, views } = useFirstPageText();
  const { stats, labelEvery, isCompact, showsCommands, foldedColumns, nextColumn } = geometry;
  const hasLabel = (column: number, index: Index): boolean =>
    (showsCommands && column >= foldedColumns) || index % labelEvery === 0 || (index < 10 && labelEvery <= 2);
  const pointsPastEnd = leader?.progress.some(({ id, next }) => id !== leader.id && next > axis.last);
  const first = axis.snapshots ? 3 : 2;
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid above.
    <div className={styles.indexes} role="row" tabIndex={-1} aria-rowindex={1}>
      {/* biome-ignore lint/a11y/useSemanticElements: the same. */}
      <span className={styles.corner} role="columnheader" tabIndex={-1}>
        {screen.log.index}
      </span>
      {axis.snapshots && (
        // biome-ignore lint/a11y/useSemanticElements: the same.
        <span className={styles.snapshotHead} role="columnheader" tabIndex={-1} aria-colindex={2} aria-label={stage.log.snapshots}>
          {isCompact ? views.logs.shortSnapshot : stage.log.snapshots}
        </span>
      )}
      {columns.map((column) => (
        // biome-ignore lint/a11y/useSemanticElements: the same.
        <span
          key={column.column}
          className={styles.index}
          role="columnheader"
          tabIndex={-1}
          aria-colindex={column.column + first}
          aria-label={'index' in column ? `${column.index}` : undefined}
          title={'hole' in column ? stage.log.hole(column.hole.from, column.hole.to) : undefined}
          data-pointed={'index' in column && column.index === pointed}
          {...inColumn(geometry, column.column)}
        >
          {'hole' in column ? '…' : hasLabel(column.column, column.index) && column.index}
        </span>
      ))}
      {pointsPastEnd && `${axis.last + 1}`.length * DIGIT_WIDTH <= nextColumn && (
        <span className={styles.index} style={{ left: columnLeft(geometry, axis.columns), width: nextColumn }} aria-hidden="true">
          {axis.last + 1}
        </span>
      )}
      {stats > 0 && (
        <span className={styles.stats} aria-hidden="true">
          {Object.values(views.logs.columns).map((title) => (
            <span key={title}>{title === views.logs.columns.state ? <EtcdOnly>{title}</EtcdOnly> : title}</span>
          ))}
        </span>
      )}
    </div>
  );
}
