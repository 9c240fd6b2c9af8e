/** One node: what it knows, what its disk holds, its key-value store, its links. */

import type { ReactNode } from 'react';
import type { Frame, NodeView } from '#sim';
import { isThere, lastIdOf } from '#sim';
import { roleOf, timeoutMillis, timerMillis } from '#view/frame';
import { linkPairs } from '#view/stage';
import { CommandButton } from '../../actions/buttons.tsx';
import { EtcdOnly } from '../../controls/etcd-only.tsx';
import { lazy } from '../../controls/loading/lazy.ts';
import { TermChip } from '../../controls/notices/term-chip.tsx';
import { useSession, useSetup, useShownTime, useText } from '../../session-context.tsx';
import { changeSidePanel, useSidePanel } from '../../tabs.ts';
import { WhyNotButton } from '../why/why-not-button.tsx';
import { CanWin } from './can-still-happen.tsx';
import { Fact } from './cluster-panel.tsx';
import { FollowerProgress } from './leader-panel.tsx';
import { NodeActions } from './node-actions.tsx';
import { InForce, LastStart, NoticedHere, Stopped } from './node-faults-state.tsx';
import styles from './panels.module.css';
import { useScrollOnRequest } from './scroll-on-request.ts';
import { StorageThreads } from './storage-threads.tsx';

const DiskFiles = lazy(async () => (await import('./disk-files.tsx')).DiskFiles);

interface NodeDetailProps {
  readonly node: NodeView;
  readonly frame: Frame;
}

export function NodeDetail({ node, frame }: NodeDetailProps) {
  const { screen, disk } = useText();
  const setup = useSetup();
  const words = screen.details;
  return (
    <>
      <h3 className={styles.title}>
        {screen.node(node.id)}, {isThere(node, setup) ? screen.role[roleOf(node)] : screen.outside}
        {node.paused && `, ${screen.frozen}`}
      </h3>
      <Stopped node={node} />
      <InForce node={node} frame={frame} />
      <LogFigures node={node} />
      <FollowerProgress node={node.id} />
      <NodeState node={node} frame={frame} />
      {roleOf(node) !== 'leader' && <CanWin node={node.id} frame={frame} />}
      {node.state !== 'StateLeader' && <WhyNotButton question={{ type: 'not-leader', node: node.id }} />}
      <NodeActions node={node} frame={frame} />
      <h4 className={styles.subtitle}>{words.disk}</h4>
      <dl className={styles.facts}>
        <Fact name={words.diskLast}>{words.entryId(node.durable.last.index, node.durable.last.term)}</Fact>
        <Fact name={words.diskState}>{disk.stateText(node.durable.term, node.durable.vote)}</Fact>
        <Fact name={words.unsynced}>{disk.unsyncedText(node.durable.unsyncedOps, node.durable.unsyncedBytes)}</Fact>
        {node.durable.snapshot.index > 0 && (
          <Fact name={words.snapshot}>{words.entryId(node.durable.snapshot.index, node.durable.snapshot.term)}</Fact>
        )}
      </dl>
      <StorageThreads node={node} frame={frame} />
      <EtcdOnly>
        <DiskSection node={node} />
      </EtcdOnly>
      <NoticedHere node={node} frame={frame} />
      <LastStart node={node} frame={frame} />
      <Values node={node} />
      <NodeLinks node={node} frame={frame} />
    </>
  );
}

/** Downloads or replaces the node's data directory. */
function DiskSection({ node }: Pick<NodeDetailProps, 'node'>): ReactNode {
  const { side } = useText().layout;
  const showsDisk = useSidePanel((state) => state.showsDisk);
  const section = useScrollOnRequest<HTMLDetailsElement>('disk');
  return (
    <details
      ref={section}
      className={styles.section}
      open={showsDisk}
      data-section="disk"
      onToggle={({ currentTarget }) => changeSidePanel({ showsDisk: currentTarget.open })}
    >
      <summary>{side.files}</summary>
      {showsDisk && <DiskFiles node={node.id} />}
    </details>
  );
}

/** How far the node's log reaches, is committed and is applied. */
function LogFigures({ node }: Pick<NodeDetailProps, 'node'>): ReactNode {
  const words = useText().screen.details;
  const last = lastIdOf(node.log);
  return (
    <dl className={styles.figures}>
      <Fact name={words.last}>{words.entryId(last.index, last.term)}</Fact>
      <Fact name={words.commit}>{node.commit}</Fact>
      <Fact name={words.applied}>{node.applied}</Fact>
    </dl>
  );
}

function NodeState({ node, frame }: NodeDetailProps) {
  const now = useShownTime(frame);
  const { screen } = useText();
  const setup = useSetup();
  const words = screen.details;
  const whole = timeoutMillis(node, setup);
  const left = timerMillis(node, now, setup) ?? 0;
  return (
    <dl className={styles.facts}>
      <Fact name={words.term}>
        <TermChip term={node.term} />
      </Fact>
      <Fact name={words.vote}>{node.vote === 0 ? screen.nobody : screen.node(node.vote)}</Fact>
      <Fact name={words.lead}>{node.lead === 0 ? screen.nobody : screen.node(node.lead)}</Fact>
      {node.health === 'up' && node.state !== 'StateLeader' && <Fact name={words.timer}>{words.timerLeft(left, whole)}</Fact>}
    </dl>
  );
}

function Values({ node }: { readonly node: NodeView }) {
  const { details } = useText().screen;
  return (
    <>
      <h4 className={styles.subtitle}>{details.values}</h4>
      {node.pairs.size === 0 ? (
        <p className={styles.hint}>{details.noValues}</p>
      ) : (
        <dl className={styles.facts}>
          {[...node.pairs].map(([key, value]) => (
            <Fact key={key} name={key}>
              {value}
            </Fact>
          ))}
        </dl>
      )}
    </>
  );
}

/** The keyboard's way to the links: each can be cut and healed here, and opened. */
function NodeLinks({ node, frame }: NodeDetailProps) {
  const session = useSession();
  const { screen } = useText();
  const pairs = linkPairs(frame.nodes.length, frame.links).filter(({ a, b }) => a === node.id || b === node.id);
  return (
    <>
      <h4 className={styles.subtitle}>{screen.details.link}</h4>
      <ul className={styles.links}>
        {pairs.map(({ a, b, cut }) => {
          const other = a === node.id ? b : a;
          return (
            <li key={other}>
              <button type="button" className={styles.role} onClick={() => session.select({ type: 'link', from: node.id, to: other })}>
                {screen.details.direction(node.id, other)}
              </button>
              <span className={styles.hint}>{cut === 'no' ? screen.details.open : screen.details.cut}</span>
              <CommandButton
                label={`${cut === 'no' ? screen.details.cut : screen.act.healBoth}: ${screen.details.direction(node.id, other)}`}
                command={{ type: cut === 'no' ? 'cut' : 'heal', from: node.id, to: other, both: true }}
              >
                {cut === 'no' ? screen.act.cutBoth : screen.act.healBoth}
              </CommandButton>
            </li>
          );
        })}
      </ul>
    </>
  );
}
