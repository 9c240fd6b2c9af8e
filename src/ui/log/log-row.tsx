/** One row of the log grid: who, its snapshot, its cells, and the flags for stable, commit and applied on a rail under them. */

import { useCallback } from 'react';
import type { Index, NodeId } from '#raft';
import type { NodeView } from '#sim';
import type { Lit } from '#view/frame';
import { isLit, roleOf } from '#view/frame';
import type { AppendCheck, LogAxis, LogGeometry, LogRow } from '#view/log';
import { columnLeft } from '#view/log';
import { useFirstPageText, useSession, useSessionState, useSetup } from '../session-context.tsx';
import { NodeShape } from '../stage/node/node-shape.tsx';
import { useIsAsking } from '../state/open-lesson.ts';
import { LogCellView } from './log-cell.tsx';
import styles from './log-grid.module.css';
import { LogProgress } from './log-progress.tsx';
import { cellId } from './use-walk.ts';

interface LogRowViewProps {
  readonly gridId: string;
  readonly row: LogRow;
  /** From 1; the header is the first. */
  readonly place: number;
  readonly axis: LogAxis;
  readonly geometry: LogGeometry;
  readonly lit: Lit;
  /** The indexes in this row that the step is about. */
  readonly subjects: readonly Index[];
  readonly isBroken: (node: NodeId, index: Index) => boolean;
  readonly leader: NodeView | undefined;
  readonly check: AppendCheck | undefined;
  /** It leads a term that is over. */
  readonly stale: boolean;
  /** The first index in sight. */
  readonly seenFrom: Index;
}

export function LogRowView({
  gridId,
  row,
  place,
  axis,
  geometry,
  lit,
  subjects,
  isBroken,
  leader,
  check,
  stale,
  seenFrom,
}: LogRowViewProps) {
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
      <Name row={row} stale={stale} />
      {axis.snapshots && <Snapshot node={node} isCompact={geometry.isCompact} />}
      {row.cells.map((cell) => (
        <LogCellView
          key={cell.index}
          id={cellId(gridId, node.id, cell.index)}
          cell={cell}
          column={cell.column + (axis.snapshots ? 3 : 2)}
          left={columnLeft(geometry, cell.column)}
          isFolded={cell.column < geometry.foldedColumns}
          isSubject={subjects.includes(cell.index)}
          letters={geometry.letters}
          selected={cell.type === 'entry' && chosen?.index === cell.index && chosen.term === cell.term && members.includes(chosen.node)}
          lit={cell.type === 'entry' && isLit(lit, cell)}
          broken={isBroken(node.id, cell.index)}
          onSelect={select}
        />
      ))}
      {row.last < seenFrom && node.log.length > 0 && <Earlier last={row.last} />}
      {geometry.stats > 0 && <LogProgress node={node} leader={leader} check={check} axis={axis} geometry={geometry} />}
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

function Name({ row, stale }: { readonly row: LogRow; readonly stale: boolean }) {
  const { screen, stage } = useFirstPageText();
  const session = useSession();
  const isAsking = useIsAsking();
  const { node, members } = row;
  const role = roleOf(node);
  const label = useSetup().given?.[node.id - 1]?.label;
  const word = node.paused ? `${screen.role[role]}, ${screen.frozen}` : screen.role[role];
  const known = stale && !isAsking ? `${word}, ${stage.leader.stale}` : word;
  const name = members.length === 1 ? stage.log.row(node.id, known) : stage.log.rows(members, known);
  const flags = stage.log.markers(Math.min(node.stable, row.last), node.commit, node.applied);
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

/** What this node has only in its snapshot: a band of one width, however long. */
function Snapshot({ node, isCompact }: { readonly node: NodeView; readonly isCompact: boolean }) {
  const { log } = useFirstPageText().stage;
  const { index, term } = node.log.snapshot;
  const name = index > 0 ? log.snapshotName(index, term) : log.noSnapshot;
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid.
    <span className={styles.snapshot} role="gridcell" tabIndex={-1} aria-colindex={2} aria-label={name} title={name}>
      {index > 0 && <span className={styles.band}>{isCompact ? `…${index}` : log.snapshot(index, term)}</span>}
    </span>
  );
}
