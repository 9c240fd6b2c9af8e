/** One row of the log grid: the node's name, its snapshot and cells, and its marks. */

import { useCallback } from 'react';
import type { Index, NodeId } from '#raft';
import type { History, NodeView } from '#sim';
import { lastIndexOf } from '#sim';
import type { Lit, Role } from '#view/frame';
import { isLit, roleOf, shownRole } from '#view/frame';
import type { LogRow } from '#view/log';
import { columnLeft, entryLabel, lastOnDisk } from '#view/log';
import { type Mark, marksOf } from '#view/step';
import { useFirstPageText, useSession, useSessionState, useSetup } from '../session-context.tsx';
import { NodeShape } from '../stage/node/node-shape.tsx';
import { useIsAsking } from '../state/open-lesson.ts';
import { LogCellView } from './log-cell.tsx';
import styles from './log-grid.module.css';
import { RowEnd } from './row-end.tsx';
import { CheckMark, type GridPlace, ProgressRail, SnapshotBlock } from './row-marks.tsx';
import { cellId } from './use-walk.ts';

interface LogRowViewProps {
  readonly gridId: string;
  readonly row: LogRow;
  /** From 1; the header is the first. */
  readonly place: number;
  readonly grid: GridPlace;
  readonly lit: Lit;
  readonly marks: readonly Mark[];
  readonly history: History;
  readonly isBroken: (node: NodeId, index: Index) => boolean;
  readonly leader: NodeView | undefined;

  /** It leads a term that is over. */
  readonly stale: boolean;
  /** The first index in sight. */
  readonly seenFrom: Index;
  /** The leader's progress is drawn also if this follower is up to date. */
  readonly showsAllProgress: boolean;
}

export function LogRowView({
  gridId,
  row,
  place,
  grid,
  lit,
  marks,
  history,
  isBroken,
  leader,
  stale,
  seenFrom,
  showsAllProgress,
}: LogRowViewProps) {
  const text = useFirstPageText();
  const { geometry } = grid;
  const outlines = new Map(marksOf(marks, 'cell').map(({ index, tone = 'subject' }) => [index, tone]));
  const [[snapshot], [progress], [check]] = [marksOf(marks, 'snapshot'), marksOf(marks, 'progress'), marksOf(marks, 'check')];
  const session = useSession();
  const { node, members } = row;
  const chosen = useSessionState((state) => (state.selection?.type === 'entry' ? state.selection : undefined));
  const select = useCallback(
    (index: number, term: number) => session.select({ type: 'entry', node: node.id, term, index }),
    [session, node.id],
  );
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid.
    <div
      className={styles.row}
      role="row"
      tabIndex={-1}
      aria-rowindex={place}
      data-role={roleOf(node)}
      data-of={node.id}
      data-lit={members.some((id) => lit.nodes.includes(id))}
    >
      <Name row={row} role={shownRole(node, leader)} stale={stale} />
      {snapshot && (
        <SnapshotBlock
          mark={snapshot}
          last={lastIndexOf(node.log)}
          grid={grid}
          isSubject={[...outlines.keys()].some((index) => index <= snapshot.compacted)}
        />
      )}
      {row.cells
        .filter(({ type }) => type !== 'compacted')
        .map((cell) => (
          <LogCellView
            key={cell.index}
            id={cellId(gridId, node.id, cell.index)}
            cell={cell}
            column={cell.column + 2}
            left={columnLeft(geometry, cell.column)}
            isFolded={cell.column < geometry.foldedColumns}
            outline={outlines.get(cell.index)}
            label={cell.type === 'entry' ? entryLabel(text, cell.entry, history, geometry.letters) : ''}
            isSkipped={cell.index <= node.applied && history.isDuplicate(cell.index)}
            selected={cell.type === 'entry' && chosen?.index === cell.index && chosen.term === cell.term && members.includes(chosen.node)}
            lit={cell.type === 'entry' && isLit(lit, cell)}
            broken={isBroken(node.id, cell.index)}
            onSelect={select}
          />
        ))}
      {row.last < seenFrom && row.last > 0 && <Earlier last={row.last} />}
      {progress && (progress.lags || showsAllProgress) && <ProgressRail mark={progress} grid={grid} />}
      {check && <CheckMark check={check.check} compacted={node.log.snapshot.index} grid={grid} history={history} />}
      {geometry.stats > 0 && <RowEnd node={node} marks={marks} geometry={geometry} />}
    </div>
  );
}

/** Where all that a node has lies left of what is seen, its row would look empty. */
function Earlier({ last }: { readonly last: Index }) {
  const { log } = useFirstPageText().stage;
  return (
    <span className={styles.earlier} aria-hidden="true" title={log.endsAt(last)}>
      {log.earlier(last)}
    </span>
  );
}

function Name({ row, role, stale }: { readonly row: LogRow; readonly role: Role; readonly stale: boolean }) {
  const { screen, stage } = useFirstPageText();
  const session = useSession();
  const isAsking = useIsAsking();
  const { node, members } = row;

  const label = useSetup().given?.[node.id - 1]?.label;
  const word = node.paused ? `${screen.role[role]}, ${screen.frozen}` : screen.role[role];
  const known = stale && !isAsking ? `${word}, ${stage.leader.stale}` : word;
  const name = members.length === 1 ? stage.log.row(node.id, known) : stage.log.rows(members, known);
  const flags = stage.log.markers(Math.min(lastOnDisk(node), row.last), node.commit, node.applied);
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid.
    // biome-ignore lint/a11y/useKeyWithClickEvents: nodes are selected by keyboard on the stage.
    <span
      className={styles.name}
      role="rowheader"
      tabIndex={-1}
      data-many={members.length > 1}
      aria-label={`${name}: ${flags}`}
      title={`${name}: ${flags}`}
      onClick={() => session.select({ type: 'node', node: node.id })}
    >
      <svg width="22" height="22" viewBox="-12 -12 24 24" aria-hidden="true">
        <NodeShape role={role} radius={8.5} stale={stale} />
      </svg>
      {members.length === 1 ? node.id : stage.log.times(members.length)}
      {label !== undefined && <span className={styles.label}>({label})</span>}
    </span>
  );
}
