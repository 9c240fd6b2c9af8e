/** What each leader believes of its followers: Probe, Replicate or Snapshot, match, next, what is in flight, and how states change. */

import type { ReactNode } from 'react';
import type { NodeId } from '#raft';
import { leadersOf } from '#view/frame';
import type { ProgressRow, ProgressTable } from '#view/inspector';
import { progressTable } from '#view/inspector';
import type { Catalogue } from '#view/text';
import { EtcdOnly } from '../../controls/etcd-only.tsx';
import { useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { WindowSlots } from '../../stage/log/row-end.tsx';
import { useShownFrame } from '../../state/steps/shown-frame.ts';
import { WhyNotButton } from '../why/why-not-button.tsx';
import styles from './panels.module.css';
import { ProgressMachine } from './progress-machine.tsx';
import { useScrollOnRequest } from './scroll-on-request.ts';

/** Renders nothing unless the node is a leader. */
export function FollowerProgress({ node }: { readonly node: NodeId }): ReactNode {
  const setup = useSetup();
  const [frame, previous] = useShownFrame();
  const leader = leadersOf(frame).find(({ id }) => id === node);
  const table = leader && progressTable(frame, leader, previous, setup);
  return table && <LeaderTable table={table} />;
}

function LeaderTable({ table }: { readonly table: ProgressTable }) {
  const { followerProgress: words, stage } = useText();
  const section = useScrollOnRequest('leader');
  const title = words.of(table.leader.id);
  return (
    <section ref={section} className={styles.belief} data-stale={table.stale || table.cutOff} aria-label={title}>
      <h4 className={styles.subtitle}>{title}</h4>
      {table.stale && <p className={styles.hint}>{words.stale}</p>}
      {table.cutOff && <p className={styles.hint}>{stage.progress.cutOff}</p>}
      <EtcdOnly>
        <ProgressMachine table={table} />
      </EtcdOnly>
      <table className={styles.table}>
        <tbody>
          {table.rows.map((row) => (
            <FollowerRow key={row.id} row={row} leader={table.leader.id} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Uses the words of the logs' progress column, and adds the details that the column has no room for. */
function FollowerRow({ row, leader }: { readonly row: ProgressRow; readonly leader: NodeId }): ReactNode {
  const text = useText();
  const { marks, views, stage } = text;
  const session = useSession();
  const { maxInflightMsgs } = useSetup();
  const selected = useSessionState(({ selection }) => selection?.type === 'node' && selection.node === row.id);
  const { id, state, rejected } = row;
  return (
    <tr data-selected={selected}>
      <th scope="row" className="number">
        <button type="button" className={styles.role} onClick={() => session.select({ type: 'node', node: id })}>
          {id}
        </button>
      </th>
      <td>
        <EtcdOnly>
          <strong className={styles.progressState}>
            {row.full && <WindowSlots used={row.inflight} size={maxInflightMsgs} />}
            {views.logs.states[state]}
          </strong>{' '}
        </EtcdOnly>
        {marks.matchAndNext(row.match, row.next)}
        <EtcdOnly>
          <span className={styles.note}>{notesOn(text, row, maxInflightMsgs).join(' · ')}</span>
        </EtcdOnly>
        {rejected !== undefined && (
          <span className={styles.note}>
            {stage.progress.rejected(id, rejected.index, rejected.hint.index, rejected.hint.term, row.next)}
          </span>
        )}
        {(row.paused || !row.active) && (
          <div>
            <WhyNotButton question={{ type: 'not-sending', node: leader, to: id }} />
          </div>
        )}
      </td>
    </tr>
  );
}

function notesOn({ followerProgress: words, marks, stage }: Catalogue, row: ProgressRow, windowSize: number): readonly string[] {
  const notes = [
    row.paused && marks.paused[row.state],
    row.inflight > 0 && words.inFlight(row.inflight, windowSize),
    row.state === 'StateSnapshot' && words.sending(row.pendingSnapshot),
    row.sending !== undefined && stage.progress.sending(Math.round(row.sending * 100)),
    !row.active && words.inactive,
    row.learner && words.learner,
  ];
  return notes.filter((note) => note !== false);
}
