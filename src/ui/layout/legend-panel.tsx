/** What the shapes and signs of the stage and of the logs mean: for those who see them for the first time. */
import type { ReactNode } from 'react';
import type { Role } from '#view/frame';
import { arcPath } from '#view/stage';
import { useFirstPageText } from '../session-context.tsx';
import { MessageSample, Pill, Sign } from '../stage/flight/message-body.tsx';
import { NodeShape } from '../stage/node/node-shape.tsx';
import { useHeartbeats } from '../state/heartbeats.ts';
import styles from './legend-panel.module.css';

const ROLES = ['follower', 'candidate', 'leader', 'down'] as const satisfies readonly Role[];

/** What stands in the sample of an entry, and on that of its copy. */
const WRITTEN = 'x=7';

export function LegendPanel() {
  const { layout, screen, stage } = useFirstPageText();
  const { legend } = layout;
  return (
    <section aria-label={legend.title}>
      <h2>{legend.title}</h2>
      <dl className={styles.rows}>
        {ROLES.map((role) => (
          <Row key={role} name={screen.role[role]} means={legend.role[role]}>
            <Picture>
              <NodeShape role={role} radius={9} />
            </Picture>
          </Row>
        ))}
        <Row name={legend.timer} means={legend.timerMeans}>
          <Picture>
            <circle className={styles.track} r="9" />
            <path className={styles.timer} d={arcPath(9, 0.6)} />
          </Picture>
        </Row>
        <MessageRows />
        <Row name={legend.entry} means={legend.entryMeans}>
          <Cell>
            <small>1</small>
            {WRITTEN}
          </Cell>
        </Row>
        <Row name="" means={legend.noop}>
          <Cell>{stage.cell.empty}</Cell>
        </Row>
        <Row name="" means={legend.config}>
          <Cell>{stage.cell.config}</Cell>
        </Row>
      </dl>
    </section>
  );
}

/** Messages are drawn by the ring's own components. */
function MessageRows() {
  const { layout, ring, stage, messageName } = useFirstPageText();
  const { kind } = layout.legend;
  const [hasHeartbeatLabels] = useHeartbeats();
  return (
    <>
      <Row name={messageName('MsgVote')} means={kind.vote}>
        <Picture>
          <MessageSample kind="vote">
            <Pill words={stage.says.vote} shape="request" />
          </MessageSample>
        </Picture>
      </Row>
      <Row name={messageName('MsgApp')} means={kind.append}>
        <Picture>
          <MessageSample kind="append">
            <Pill words={WRITTEN} shape="request" />
          </MessageSample>
        </Picture>
      </Row>
      <Row name={messageName('MsgHeartbeat')} means={kind.heartbeat}>
        <Picture>
          <MessageSample kind="heartbeat">
            {hasHeartbeatLabels ? <Pill words="♥" shape="request" /> : <Sign shape="request" isHeartbeat />}
          </MessageSample>
        </Picture>
      </Row>
      <Row name={ring.legend.reply} means={ring.legend.replyMeans}>
        <Picture>
          <MessageSample kind="append" x={-7}>
            <Pill words={stage.says.ok} shape="reply" />
          </MessageSample>
          <MessageSample kind="heartbeat" x={23}>
            <Sign shape="reply" isHeartbeat />
          </MessageSample>
        </Picture>
      </Row>
      <Row name={ring.legend.sign} means={ring.legend.signMeans}>
        <Picture>
          <MessageSample kind="append" x={-9}>
            <Sign shape="request" />
          </MessageSample>
          <MessageSample kind="append" x={9}>
            <Sign shape="reply" />
          </MessageSample>
        </Picture>
      </Row>
    </>
  );
}

interface RowProps {
  /** Empty: the sign is its own name. */
  readonly name: string;
  readonly means: string;
  readonly children: ReactNode;
}

function Row({ name, means, children }: RowProps) {
  return (
    <div className={styles.row}>
      <dt>
        {children}
        {name}
      </dt>{' '}
      <dd>{means}</dd>
    </div>
  );
}

function Picture({ children }: { readonly children: ReactNode }) {
  return (
    <svg className={styles.picture} width="60" height="22" viewBox="-30 -11 60 22" aria-hidden="true">
      {children}
    </svg>
  );
}

function Cell({ children }: { readonly children: ReactNode }) {
  return <span className={styles.cell}>{children}</span>;
}
