/** The marks within a log row: the leader's progress, an arriving AppendEntries, and the snapshot. */

import type { ReactNode } from 'react';
import type { Index, Term } from '#raft';
import type { History } from '#sim';
import { letterWidth } from '#view/drawing';
import {
  type AxisColumn,
  columnLeft,
  columnOf,
  entryLabel,
  hasFoot,
  isFolded,
  type LogAxis,
  type LogGeometry,
  snapshotLines,
} from '#view/log';
import { codeWidth, textWidth } from '#view/stage';
import type { Mark, MarkOf } from '#view/step';
import type { Catalogue } from '#view/text';
import { useText } from '../../session-context.tsx';
import { EntryCellView } from './entry-cell.tsx';
import { NextSign } from './log-legend.tsx';
import styles from './log-marks.module.css';

/** The columns of the grid, and the part of them that is in sight. */
export interface GridPlace {
  readonly axis: LogAxis;
  readonly geometry: LogGeometry;
  readonly view: { readonly left: number; readonly width: number };
  /** The columns that are rendered, and the empty ones after the last index. */
  readonly columns: readonly AxisColumn[];
  readonly slots: readonly AxisColumn[];
}

/** Returns a mark's tooltip: what it says, and what its kind means. */
export function markTitle({ describe, legend }: Mark, text: Catalogue): string {
  return legend === undefined ? describe(text) : `${describe(text)} · ${legend(text)[1]}`;
}

export function laneFont({ lane }: LogGeometry): number {
  return Math.max(12, Math.min(20, Math.floor(lane * 0.7)));
}

export function isInSight(grid: GridPlace, index: Index): boolean {
  const { geometry, view } = grid;
  const { left, width } = spanOf(grid, index, index);
  return width > 0 && left >= view.left + geometry.names + geometry.snapshots && left + width <= view.left + view.width - geometry.stats;
}

/** Returns the right edge of an index's column. */
export function endOf({ axis, geometry }: GridPlace, index: Index): number {
  return columnLeft(geometry, columnOf(axis, index) + 1);
}

/** Pixels of the mark between a snapshot and the first entry in sight. */
const GAP_MARK = 13;

export function spanOf(grid: GridPlace, from: Index, to: Index): { readonly left: number; readonly width: number } {
  const gap = isFolded(grid.geometry, columnOf(grid.axis, to)) ? 2 : grid.geometry.gap;
  return { left: endOf(grid, from - 1), width: Math.max(0, endOf(grid, to) - endOf(grid, from - 1) - gap) };
}

/** Pixels from the middle of the sign of nextIndex to its label. */
const NEXT_LABEL = 8;

export function ProgressRail({ mark, grid }: { readonly mark: MarkOf<'progress'>; readonly grid: GridPlace }): ReactNode {
  const text = useText();
  const { match, next, inFlight } = mark;
  const { geometry, view } = grid;
  const { rail } = text.marks;
  const matched = spanOf(grid, 1, match);
  const { left, width } = spanOf(grid, next, next);
  const nextAt = left + (next > grid.axis.last ? geometry.nextColumn : width) / 2;
  const label = (words: string, from: number): ReactNode =>
    from >= view.left &&
    from + textWidth(words, 12) <= view.left + view.width && (
      <span className={styles.railLabel} style={{ left: from }}>
        {words}
      </span>
    );
  return (
    <span title={markTitle(mark, text)} aria-hidden="true" data-labelled={hasFoot(geometry)}>
      <span className={styles.match} style={matched} data-match={match} />
      {inFlight !== undefined && <span className={styles.inFlight} style={spanOf(grid, ...inFlight)} />}
      <NextSign className={styles.next} left={nextAt} />
      {hasFoot(geometry) &&
        next > match &&
        isInSight(grid, match) &&
        label(rail.match, matched.left + matched.width - textWidth(rail.match, 12))}
      {hasFoot(geometry) && nextAt > view.left + geometry.names && label(rail.next, nextAt + NEXT_LABEL)}
    </span>
  );
}

/** In a narrower cell, the sign in the corner would cover the term of the request above it. */
const NARROW_CELL = 24;

const SIGNS = { pending: '?', passed: '=', failed: '≠' } as const;

interface CheckProps {
  readonly mark: MarkOf<'check'>;
  /** Lost entries take the place of the request. Beside it, they would look like its own entries, struck out. */
  readonly hasLost: boolean;
  /** The lane has nothing else in it, so the request may be named. */
  readonly hasName: boolean;
  readonly grid: GridPlace;
  readonly history: History;
}

/** Outlines the compared cell. With a lane, the request stands above it. In a small grid, only a failed check is marked. */
export function CheckMark({ compacted, ...props }: CheckProps & { readonly compacted: number }): ReactNode {
  const text = useText();
  const { mark, grid } = props;
  const { prevLogIndex: index, result } = mark.check;
  const hasLane = grid.geometry.lane > 0;
  const compared = spanOf(grid, index, index);
  if (!hasLane && result !== 'failed' && grid.geometry.numbers.length === 0) return null;
  return (
    <>
      {hasLane && !props.hasLost && <Request {...props} />}
      {isInSight(grid, index) && (
        <span
          className={styles.check}
          style={compared}
          data-check={result}
          data-narrow={hasLane && compared.width < NARROW_CELL}
          data-in-snapshot={index <= compacted}
          data-index={index}
          aria-hidden="true"
        >
          <b title={mark.describe(text)}>{SIGNS[result]}</b>
        </span>
      )}
    </>
  );
}

/** Pixels by which the letters of a command without its term move closer. */
const TIGHTENING = 0.4;

function Request({ mark, grid, history, hasName }: CheckProps): ReactNode {
  const text = useText();
  const { leader, prevLogIndex, prevLogTerm, entries = [] } = mark.check;
  const { geometry, view } = grid;
  const shown = entries.filter(({ index }) => isInSight(grid, index));
  const hasPrevious = isInSight(grid, prevLogIndex);
  if (!hasPrevious && shown.length === 0) return null;
  const whole = spanOf(grid, hasPrevious ? prevLogIndex : (shown[0]?.index ?? 0), shown.at(-1)?.index ?? prevLogIndex);
  const fontSize = Math.min(laneFont(geometry), Math.max(12, geometry.fontSize - 3));
  const fitsCell = (words: string, index: Index): boolean => codeWidth(words, fontSize) + 2 < spanOf(grid, index, index).width;
  const fitsBefore = (words: string): boolean => textWidth(words, fontSize) + 10 < whole.left - view.left - geometry.names;
  const roomAfter = Math.min(geometry.width, view.left + view.width) - whole.left - whole.width;
  // The word "previous" stands in the cell of the previous entry, or else in front of it.
  const previousTerm = `t${prevLogTerm}`;
  const namedTerm = `${text.marks.previous} ${previousTerm}`;
  const previousText = [namedTerm, previousTerm].find((words) => fitsCell(words, prevLogIndex));
  const hasPrefix = hasName && hasPrevious && previousText !== namedTerm && fitsBefore(text.marks.previous);
  const name = text.marks.requestFrom(text.messageName('MsgApp'), leader);
  const side = !hasPrefix && fitsBefore(name) ? 'before' : roomAfter > textWidth(name, fontSize) + 10 ? 'after' : undefined;
  const cell = (index: Index, term: Term, label: string, termName?: string): ReactNode => {
    const { left, width } = spanOf(grid, index, index);
    // Where only one of them fits, the command stays, because the colour shows the term.
    const fitsBoth = fitsCell(`t${term} ${label}`, index);
    const omitsTerm = !fitsBoth && label !== '' && textWidth(label, fontSize) - label.length * TIGHTENING <= width;
    return (
      width > 0 && (
        <EntryCellView
          key={index}
          form="line"
          cell={{ term, label: fitsBoth || omitsTerm ? label : '', state: 'stored' }}
          termName={termName}
          omitsTerm={omitsTerm}
          data-command-only={omitsTerm}
          style={{ left: left - whole.left, width }}
          data-previous={index === prevLogIndex}
        />
      )
    );
  };
  return (
    <span className={styles.request} style={{ ...whole, fontSize }} title={`${name} · ${mark.describe(text)}`} aria-hidden="true">
      {hasPrevious && cell(prevLogIndex, prevLogTerm, '', previousText)}
      {shown.map((entry) => cell(entry.index, entry.term, entryLabel(text, entry, history, geometry.letters)))}
      {hasPrefix && (
        <em data-side="prefix" data-topic="terms">
          {text.marks.previous}
        </em>
      )}
      {hasName && side !== undefined && <em data-side={side}>{name}</em>}
    </span>
  );
}

/** The block covers the entries that the log has discarded. A bracket continues over those that etcd keeps behind its snapshot. */
export function SnapshotBlock({
  mark,
  grid,
  isSubject,
  last,
  firstLost,
}: {
  readonly mark: MarkOf<'snapshot'>;
  /** The last index of the row's log. */
  readonly last: Index;
  /** Without a lane, lost entries lie on the block, and its text ends before them. */
  readonly firstLost: Index | undefined;
  readonly grid: GridPlace;
  readonly isSubject: boolean;
}): ReactNode {
  const text = useText();
  const { snapshot, compacted } = mark;
  const { geometry, view } = grid;
  const left = geometry.names + view.left;
  // In a grid that scrolls, entries after the snapshot can lie behind its block.
  const isHidden = (index: Index): boolean => endOf(grid, index) <= left + geometry.snapshots + 2;
  const hasGap = geometry.snapshots > 0 && isHidden(snapshot.index + 1) && !isHidden(last);
  const width = Math.max(geometry.snapshots, endOf(grid, compacted) - left) - (hasGap ? GAP_MARK : 2);
  const fontSize = Math.max(12, Math.min(20, Math.floor(Math.min(geometry.cell * 0.34, width / 16))));
  const beforeLost = firstLost === undefined || geometry.lane > 0 ? width : endOf(grid, firstLost - 1) - left;
  const textRoom = Math.min(width, beforeLost);
  const lines = snapshotLines(text, snapshot, (textRoom - 4) / letterWidth('code', fontSize));
  const isShown = (line: string): boolean => codeWidth(line, fontSize) <= textRoom;
  const name = mark.describe(text);
  return (
    <>
      {snapshot.index > compacted && <span className={styles.kept} style={spanOf(grid, compacted + 1, snapshot.index)} />}
      {hasGap && (
        <span className={styles.gap} style={{ left: left + width, width: GAP_MARK }} aria-hidden="true">
          …
        </span>
      )}
      {width > 0 && (
        // biome-ignore lint/a11y/useSemanticElements: part of the grid.
        <span
          className={styles.snapshot}
          style={{ left, width, fontSize, paddingRight: width - textRoom }}
          role="gridcell"
          tabIndex={-1}
          aria-label={name}
          title={name}
          data-subject={isSubject}
          data-snapshot={snapshot.index}
        >
          {(geometry.isOneLine ? [[lines.filter(Boolean).join(' · '), lines[1]].find(isShown) ?? ''] : lines.filter(isShown)).map(
            (line) => (
              <span key={line}>{line}</span>
            ),
          )}
        </span>
      )}
    </>
  );
}

/** Joins the last entries of two rows. `tops` are their distances from the top of the grid. */
export function ComparisonLine({
  mark,
  tops,
  grid,
}: {
  readonly mark: MarkOf<'comparison'>;
  readonly tops: readonly [number, number];
  readonly grid: GridPlace;
}): ReactNode {
  const text = useText();
  const { lane, cell } = grid.geometry;
  const [fromY = 0, toY = 0] = tops.map((top) => top + lane + 1 + cell / 2);
  const turn = endOf(grid, grid.axis.last) + 6;
  return (
    <svg className={styles.comparison} width={turn + 2} height={Math.max(fromY, toY) + 2} aria-hidden="true">
      <path data-tip={mark.describe(text)} d={`M${endOf(grid, mark.index)} ${fromY}H${turn}V${toY}H${endOf(grid, mark.other.index)}`} />
    </svg>
  );
}
