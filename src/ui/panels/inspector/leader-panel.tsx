/** What each leader believes of its followers: Probe, Replicate or Snapshot, match, next, what is in flight, and how states change. */

import type { ReactNode } from 'react';
import type { NodeId } from '#raft';
import { leadersOf } from '#view/frame';
import type { ProgressRow, ProgressTable } from '#view/inspector';
import { progressTable } from '#view/inspector';
import { EtcdOnly } from '../../controls/etcd-only.tsx';
import { useSession, useSessionState, useSetup, useText } from '../../session-context.tsx';
import { useShownFrame } from '../../state/shown-frame.ts';
import { WhyNotButton } from '../why/why-not-button.tsx';
import styles from './panels.module.css';
import { ProgressMachine } from './progress-machine.tsx';
import { ProgressRail } from './progress-rail.tsx';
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
  const { columns } = words;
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
        <thead>
          <tr>
            <th scope="col">{columns.node}</th>
            <EtcdOnly>
              <th scope="col">{columns.state}</th>
            </EtcdOnly>
            <th scope="col">{columns.match}</th>
            <th scope="col">{columns.next}</th>
            <th scope="col">{columns.rail}</th>
            <EtcdOnly>
              <th scope="col">{columns.inflight}</th>
            </EtcdOnly>
          </tr>
        </thead>
        <tbody>
          {table.rows.map((row) => (
            <BeliefRow key={row.id} row={row} table={table} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

const SIGNS = { StateProbe: '?', StateReplicate: '▶▶', StateSnapshot: '▣' } as const;

function BeliefRow({ row, table }: { readonly row: ProgressRow; readonly table: ProgressTable }) {
  const { followerProgress: words } = useText();
  const { progress } = useText().stage;
  const session = useSession();
  const selected = useSessionState(({ selection }) => selection?.type === 'node' && selection.node === row.id);
  const notes = [
    row.paused && row.state !== 'StateSnapshot' ? (row.full ? progress.full : progress.paused) : '',
    row.active ? '' : words.inactive,
    row.learner ? words.learner : '',
    row.sending === undefined ? '' : progress.sending(Math.round(row.sending * 100)),
  ].filter((note) => note !== '');
  return (
    <>
      <tr data-selected={selected} data-changed={row.from !== undefined}>
        <th scope="row" className="number">
          <button type="button" className={styles.role} onClick={() => session.select({ type: 'node', node: row.id })}>
            {row.id}
          </button>
        </th>
        <EtcdOnly>
          <td>
            <span className={styles.belief_state} data-state={row.state}>
              <span aria-hidden="true">{SIGNS[row.state]} </span>
              {row.state === 'StateSnapshot' ? words.sending(row.pendingSnapshot) : words.state[row.state]}
            </span>
            {notes.length > 0 && <span className={styles.note}>{notes.join(', ')}</span>}
          </td>
        </EtcdOnly>
        <td className="number">{row.match}</td>
        <td className="number">{row.next}</td>
        <td>
          <ProgressRail row={row} commit={table.commitAt} name={words.rail(row.match, row.next, table.last)} />
        </td>
        <EtcdOnly>
          <td>
            <Inflights row={row} />
          </td>
        </EtcdOnly>
      </tr>
      {(row.paused || !row.active) && (
        <tr data-continues>
          <td />
          <td colSpan={5}>
            <WhyNotButton question={{ type: 'not-sending', node: table.leader.id, to: row.id }} />
          </td>
        </tr>
      )}
      {row.rejected !== undefined && (
        <tr data-continues>
          <td colSpan={6}>
            <span className={styles.note}>
              {progress.rejected(row.id, row.rejected.index, row.rejected.hint.index, row.rejected.hint.term, row.next)}
            </span>
          </td>
        </tr>
      )}
    </>
  );
}

/** Most blocks that are drawn; a larger window is a number. */
const BLOCKS = 8;

function Inflights({ row }: { readonly row: ProgressRow }) {
  const { followerProgress: words } = useText();
  const all = useSetup().maxInflightMsgs;
  if (row.state === 'StateSnapshot') return <span aria-hidden="true">–</span>;
  return (
    <span className={styles.inflight} data-full={row.full}>
      <span className={styles.window} aria-hidden="true">
        {Array.from({ length: Math.min(BLOCKS, all) }, (_, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: places of a window have no other name.
          <i key={i} data-used={i < row.inflight} />
        ))}
      </span>
      <span className="number">{words.inflightOf(row.inflight, all)}</span>
    </span>
  );
}
