/** The log grid: one row for each node, one column for each index. Only the columns in sight are rendered. */

import { type CSSProperties, type ReactNode, type RefObject, useContext, useEffect, useId, useMemo } from 'react';
import type { Index, NodeId } from '#raft';
import { leaderOf } from '#sim';
import { lettersOf } from '#view/drawing';
import { successorOf } from '#view/frame';
import type { AxisColumn, LogAxis, LogGeometry, LogPlace } from '#view/log';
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
import { type Mark, marksOf, pointsAt, type Step } from '#view/step';
import { useThrottled } from '../controls/use-throttled.ts';
import { useView } from '../current-view.ts';
import { useFirstPageText, useSessionState, useSetup } from '../session-context.tsx';
import { useHighlight } from '../state/highlight.ts';
import { SlideContext } from '../state/slide.ts';
import { useMarks, useStep } from '../state/step.ts';
import { FOLD_FROM } from './columns.ts';
import { inColumn } from './in-column.ts';
import styles from './log-grid.module.css';
import { LogRowView } from './log-row.tsx';
import { QuorumLine, UncommittedHint } from './quorum-line.tsx';
import { RowEndTitles, tagWidths } from './row-end.tsx';
import { ComparisonLine } from './row-marks.tsx';
import { revealColumn, useWalk } from './use-walk.ts';

/** Columns rendered beyond each edge of the viewport. */
const SPARE = 6;
const DIGIT_WIDTH = 8;
/** From this width on, the Logs view keeps its status column while it is empty, so that the cells stay in place. */
const RESERVES_STATUS_FROM = 500;

interface LogGridProps {
  readonly place: LogPlace;

  readonly view: { readonly left: number; readonly width: number; readonly height: number };
  /** The element that scrolls. */
  readonly box: RefObject<HTMLDivElement | null>;
}

/** Milliseconds between updates during the playback of a large cluster, whose shared rows regroup faster than they can be read. */
const FOLDED_UPDATE = 250;

export function LogGrid(props: LogGridProps): ReactNode {
  const step = useStep();
  const playing = useSessionState((state) => state.playing);
  const sheet = <LogSheet {...props} step={step} playing={playing} allMarks={useMarks()} lit={useHighlight()} />;
  return useThrottled(sheet, playing && step.frame.nodes.length >= FOLD_FROM ? FOLDED_UPDATE : undefined);
}

interface LogSheetProps extends LogGridProps {
  readonly step: Step;
  readonly playing: boolean;
  readonly allMarks: readonly Mark[];
  readonly lit: ReturnType<typeof useHighlight>;
}

function LogSheet({ place, view, box, step, playing, allMarks, lit }: LogSheetProps): ReactNode {
  const { screen } = useFirstPageText();
  const { frame, decision, history, isDetailed, scene } = step;
  const slide = useContext(SlideContext);
  const marks = allMarks.filter(({ isProgress }) => !isProgress || slide?.showsProgress !== false);
  const id = useId();
  const isBroken = useMemo(() => brokenAt(frame), [frame]);
  const axis = useMemo(() => logAxis(frame), [frame]);
  const isFolded = frame.nodes.length >= FOLD_FROM;
  const geometry = useGeometry({ frame, history }, marks, axis, place, view);
  const grid = { axis, geometry, view };
  const { names, stats, width } = geometry;
  const firstColumn = columnFrom(geometry, view.left);
  const columns = axisColumns(axis, Math.max(0, firstColumn - SPARE), columnFrom(geometry, view.left + view.width) + SPARE);
  const rows = logRows(frame, decision.previous, columns, isFolded);
  const { press, active } = useWalk(id, rows, axis, geometry, box);
  const pointed = usePointedIndex(place, axis, geometry, box);
  const firstSeen = columns.find((each) => 'index' in each && each.column >= firstColumn);
  const leader = leaderOf(frame);
  const rowOf = (node: NodeId): number => rows.findIndex(({ members }) => members.includes(node));
  return (
    <div
      className={styles.sheet}
      style={sizesOf(geometry, view.width)}
      data-place={place}
      data-playing={playing}
      data-compact={geometry.isCompact}
      data-content={!geometry.showsCommands ? 'term' : geometry.isOneLine ? 'line' : 'both'}
    >
      {/* biome-ignore lint/a11y/useSemanticElements: a table cannot leave out the columns that are not seen. */}
      <div
        className={styles.rows}
        role="grid"
        aria-label={screen.log.caption}
        aria-colcount={axis.columns + 1}
        aria-rowcount={rows.length + 1}
        aria-activedescendant={active}
        tabIndex={0}
        onKeyDown={press}
      >
        <IndexRow axis={axis} columns={columns} geometry={geometry} pointed={pointed} marks={marks} />
        {rows.map((row, i) => (
          <LogRowView
            key={row.node.id}
            gridId={id}
            row={row}
            place={i + 2}
            {...{ grid, lit, history, isBroken, leader }}
            marks={marks.filter(({ node, isTransient }) => (isTransient ? row.members.includes(node) : node === row.node.id))}
            showsAllProgress={place === 'main' || isDetailed || pointsAt(scene, 'progress')}
            stale={successorOf(frame, row.node) !== undefined}
            seenFrom={firstSeen !== undefined && 'index' in firstSeen ? firstSeen.index : 0}
          />
        ))}
      </div>
      {marksOf(marks, 'comparison').map((mark) => (
        <ComparisonLine key={mark.node} mark={mark} rows={[rowOf(mark.node), rowOf(mark.other.node)]} grid={grid} />
      ))}
      {pointed !== undefined && <span className={styles.pointed} {...inColumn(geometry, columnOf(axis, pointed))} />}
      {place === 'main' && <QuorumLine frame={frame} axis={axis} geometry={geometry} view={view} />}
      {place === 'panel' && <UncommittedHint frame={frame} left={view.left + names} />}
      {axis.columns === 0 && view.width > 240 && (
        <p className={styles.empty} style={{ width: Math.min(320, (place === 'main' ? width : view.width) - stats - names - 12) }}>
          {screen.log.empty}
        </p>
      )}
    </div>
  );
}

/** Returns the grid's width, and its sizes as CSS variables. */
function sizesOf(geometry: LogGeometry, boxWidth: number): CSSProperties {
  const { names, snapshots, column, stats, row, lane, cell, width } = geometry;
  const sizes = { names, snapshots, column, stats, row, lane, cell, 'cell-font': geometry.fontSize, folded: geometry.foldedColumn };
  const variables = Object.fromEntries(Object.entries(sizes).map(([name, pixels]) => [`--${name}`, `${pixels}px`]));
  return { ...variables, width: width + padding(width - boxWidth, geometry) };
}

function useGeometry(
  { frame, history }: Pick<Step, 'frame' | 'history'>,
  marks: readonly Mark[],
  axis: LogAxis,
  place: LogPlace,
  view: LogGridProps['view'],
): LogGeometry {
  const text = useFirstPageText();
  const slide = useContext(SlideContext);
  const blocks = marksOf(marks, 'snapshot').map(({ compacted }) => columnOf(axis, compacted) + 1);
  return logGeometry(place, view, {
    columns: axis.columns,
    prefixColumns: columnOf(axis, commonPrefixEnd(frame)) + 1,
    rows: rowMembers(frame, frame.nodes.length >= FOLD_FROM).length,
    snapshotColumns: blocks.length > 0 ? Math.min(...blocks) : undefined,
    tags: tagWidths(marks, text, place === 'main' && view.width >= RESERVES_STATUS_FROM),
    highestTerm: Math.max(...frame.nodes.map(({ term }) => term)),
    lastIndex: axis.last,
    commandLetters: recentCommandLetters(text, frame, history),
    labelLetters: Math.max(0, ...(useSetup().given ?? []).map(({ label }) => (label === undefined ? 0 : lettersOf(label) + 2))),
    hidesProgress: slide?.showsProgress === false,
    hidesRequests: slide !== undefined && !slide.showsProgress,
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
  readonly marks: readonly Mark[];
}

function IndexRow({ axis, columns, geometry, pointed, marks }: IndexRowProps) {
  const { screen, stage } = useFirstPageText();
  const { stats, labelEvery, showsCommands, foldedColumns, nextColumn } = geometry;
  const hasLabel = (column: number, index: Index): boolean =>
    (showsCommands && column >= foldedColumns) || index % labelEvery === 0 || (index < 10 && labelEvery <= 2);
  const pointsPastEnd = geometry.numbers.length > 0 && marksOf(marks, 'progress').some(({ next }) => next > axis.last);
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid above.
    <div className={styles.indexes} role="row" tabIndex={-1} aria-rowindex={1}>
      {/* biome-ignore lint/a11y/useSemanticElements: the same. */}
      <span className={styles.corner} role="columnheader" tabIndex={-1}>
        {screen.log.index}
      </span>

      {columns.map((column) => (
        // biome-ignore lint/a11y/useSemanticElements: the same.
        <span
          key={column.column}
          className={styles.index}
          role="columnheader"
          tabIndex={-1}
          aria-colindex={column.column + 2}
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
      {stats > 0 && <RowEndTitles marks={marks} geometry={geometry} />}
    </div>
  );
}
