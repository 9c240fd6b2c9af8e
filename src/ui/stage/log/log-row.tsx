/** One row of the log grid: the node's name, its snapshot and cells, and its marks. */

import { memo, type ReactNode, useCallback } from 'react';
import type { Index } from '#raft';
import { isLit, roleOf } from '#view/frame';
import { columnLeft, entryLabel, fitsUnderLost, hasTwoLines, isFolded, type LogCell, lastOnDisk, UNLIMITED } from '#view/log';
import { marksOf } from '#view/step';
import { useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { useIsQuestionOpen } from '../../state/stage-scene.ts';
import { NodeShape } from '../ring/node/node-shape.tsx';
import { termStyle } from '../ring/node/term-style.ts';
import { inColumn } from './in-column.ts';
import { LogCellView } from './log-cell.tsx';
import styles from './log-grid.module.css';
import { LostEntries } from './lost-entries.tsx';
import { PassingTags, passingTags } from './passing-tags.tsx';
import { RowEnd } from './row-end.tsx';
import { CheckMark, endOf, type GridPlace, isInSight, ProgressRail, SnapshotBlock } from './row-marks.tsx';
import type { RowContent } from './row-signature.ts';
import { cellId } from './use-walk.ts';

interface LogRowViewProps extends RowContent {
  readonly gridId: string;
  /** From 1; the header is the first. */
  readonly place: number;
  readonly grid: GridPlace;
  /** The stage draws the node beside the row. */
  readonly hasHead: boolean;
  readonly beginsSide: boolean;
  /** Pixels from the row's place in node order to its place on the stage. */
  readonly offset: number;
  /** The `rowSignature` of the content. */
  readonly signature: string;
}

const COMPARED = ['signature', 'grid', 'place', 'offset', 'hasHead', 'beginsSide'] as const;

export const LogRowView = memo(Row, (a, b) => a.row.node.log === b.row.node.log && COMPARED.every((key) => a[key] === b[key]));

function Row(props: LogRowViewProps): ReactNode {
  const { row, role, stale, place, grid, lit, marks, history } = props;
  const { geometry, view, slots } = grid;
  const { node, members, last } = row;
  const [snapshot] = marksOf(marks, 'snapshot');
  const [progress] = marksOf(marks, 'progress');
  const [check] = marksOf(marks, 'check');
  const [lost] = marksOf(marks, 'lost');
  const tags = passingTags(props, geometry);
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid.
    <div
      className={styles.row}
      style={{ top: props.offset }}
      role="row"
      tabIndex={-1}
      aria-rowindex={place}
      data-role={roleOf(node)}
      data-of={node.id}
      data-on-card={role === 'leader' && !stale && geometry.lane > 0 && !props.hasHead}
      data-begins-side={props.beginsSide}
      data-lit={members.some((id) => lit.nodes.includes(id))}
    >
      <Name row={row} role={role} stale={stale} hasHead={props.hasHead} grid={grid} />
      {snapshot && (
        <SnapshotBlock
          mark={snapshot}
          last={last}
          firstLost={lost?.entries.find(({ index }) => isInSight(grid, index))?.index}
          grid={grid}
          isSubject={marksOf(marks, 'cell').some(({ index }) => index <= snapshot.compacted)}
        />
      )}
      <Cells {...props} />
      {slots.map(({ column }) => (
        <span key={column} className={styles.slot} {...inColumn(geometry, column)} />
      ))}
      {last > 0 && endOf(grid, last) <= view.left + geometry.names + geometry.snapshots && (
        <Earlier last={last} isBrief={tags.length > 0 && view.width < EARLIER_BESIDE_TAG} />
      )}
      {progress && props.hasRail && <ProgressRail mark={progress} grid={grid} />}
      {check && (
        <CheckMark
          mark={check}
          compacted={node.log.snapshot.index}
          grid={grid}
          history={history}
          hasLost={lost !== undefined}
          hasName={lost === undefined && tags.length === 0}
        />
      )}
      {lost && <LostEntries mark={lost} last={last} grid={grid} history={history} />}
      {tags.length > 0 && <PassingTags tags={tags} marks={marks} last={last} grid={grid} />}
      <RowEnd node={node} marks={marks} geometry={geometry} />
    </div>
  );
}

function Cells({ gridId, row, grid, lit, marks, history, isBroken, hasRail }: LogRowViewProps): ReactNode {
  const text = useText();
  const { geometry } = grid;
  const outlines = new Map(marksOf(marks, 'cell').map(({ index, tone = 'subject' }) => [index, tone]));
  const lostTerms = new Map(marksOf(marks, 'lost')[0]?.entries.map(({ index, term }) => [index, term]));
  const nextIndex = hasRail ? marksOf(marks, 'progress')[0]?.next : undefined;
  const session = useSession();
  const { node, members } = row;
  const chosen = useSessionState((state) => (state.selection?.type === 'entry' ? state.selection : undefined));
  const select = useCallback(
    (index: number, term: number) => session.select({ type: 'entry', node: node.id, term, index }),
    [session, node.id],
  );
  const labelOf = (cell: LogCell): string => (cell.type === 'entry' ? entryLabel(text, cell.entry, history, geometry.letters) : '');
  const hasRoom = (cell: LogCell): boolean => !lostTerms.has(cell.index) || fitsUnderLost(geometry, labelOf(cell));
  return row.cells
    .filter(({ type }) => type !== 'compacted')
    .map((cell) => (
      <LogCellView
        key={cell.index}
        id={cellId(gridId, node.id, cell.index)}
        cell={cell}
        column={cell.column + 2}
        left={columnLeft(geometry, cell.column)}
        isFolded={isFolded(geometry, cell.column)}
        lostTerm={lostTerms.get(cell.index)}
        isNext={cell.index === nextIndex}
        outline={outlines.get(cell.index)}
        label={labelOf(cell)}
        change={cell.type === 'entry' && cell.glyph === 'config' ? entryLabel(text, cell.entry, history, UNLIMITED) : undefined}
        spellsTerm={geometry.spellsTerms && (geometry.lane > 0 || !lostTerms.has(cell.index))}
        hasCommand={geometry.showsCommands && !isFolded(geometry, cell.column) && hasRoom(cell)}
        isSkipped={cell.index <= node.applied && history.isDuplicate(cell.index)}
        selected={cell.type === 'entry' && chosen?.index === cell.index && chosen.term === cell.term && members.includes(chosen.node)}
        lit={cell.type === 'entry' && isLit(lit, cell)}
        broken={isBroken(node.id, cell.index)}
        onSelect={select}
      />
    ));
}

/** In a narrower grid, the index after the dots would cover the row's tags. */
const EARLIER_BESIDE_TAG = 220;

/** Where all that a node has lies left of what is seen, its row would look empty. */
function Earlier({ last, isBrief }: { readonly last: Index; readonly isBrief: boolean }) {
  const { log } = useText().stage;
  return (
    <span className={styles.earlier} aria-hidden="true" title={log.endsAt(last)}>
      {isBrief ? '…' : log.earlier(last)}
    </span>
  );
}

function Name({ row, role, stale, hasHead, grid }: Pick<LogRowViewProps, 'grid' | 'row' | 'role' | 'stale' | 'hasHead'>): ReactNode {
  const { screen, stage } = useText();
  const session = useSession();
  const hidesAnswer = useIsQuestionOpen();
  const { node, members } = row;

  const label = useSetup().given?.[node.id - 1]?.label;
  const word = node.paused ? `${screen.role[role]}, ${screen.frozen}` : screen.role[role];
  const isStale = stale && !hidesAnswer;
  const known = isStale ? `${word}, ${stage.leader.stale}` : word;
  const name = members.length === 1 ? stage.log.row(node.id, known) : stage.log.rows(members, known);
  const isNamedLeader = grid.geometry.namesLeaders && role === 'leader';
  const flags = stage.log.markers(Math.min(lastOnDisk(node), row.last), node.commit, node.applied);
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid.
    // biome-ignore lint/a11y/useKeyWithClickEvents: nodes are selected by keyboard on the stage.
    <span
      className={styles.name}
      role="rowheader"
      tabIndex={-1}
      data-many={members.length > 1}
      data-names-leaders={grid.geometry.namesLeaders}
      aria-label={`${name}: ${flags}`}
      title={`${name}: ${flags}`}
      onClick={() => session.select({ type: 'node', node: node.id })}
    >
      {hasHead ? (
        <span className="hidden-text">{name}</span>
      ) : (
        <span className={styles.head} style={termStyle(node.term)} data-filled={role === 'leader' && !isStale}>
          <svg viewBox="-13 -13 26 26" aria-hidden="true">
            <NodeShape role={role} radius={10.5} stale={isStale} />
          </svg>
          {members.length === 1 && <span>{node.id}</span>}
        </span>
      )}
      {members.length > 1 && stage.log.times(members.length)}
      {isNamedLeader && (
        <span className={styles.leads} data-part="leader-label">
          {screen.role.leader}
          {label !== undefined && <span>({label})</span>}
          {label === undefined && hasTwoLines(grid.geometry) && <span data-topic="terms">{screen.term(node.term)}</span>}
        </span>
      )}
      {label !== undefined && !isNamedLeader && <span className={styles.label}>({label})</span>}
    </span>
  );
}
