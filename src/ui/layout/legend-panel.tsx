/** What the shapes and signs of the stage and of the logs mean: for those who see them for the first time. */
import type { ReactNode } from 'react';
import type { MessageKind, Role } from '#view/frame';
import { useText } from '../session-context.tsx';
import { NodeShape } from '../stage/node/node-shape.tsx';
import styles from './legend-panel.module.css';

const ROLES = ['follower', 'candidate', 'leader', 'down'] as const satisfies readonly Role[];
const KINDS = ['vote', 'append', 'heartbeat'] as const satisfies readonly MessageKind[];
const TYPES = { vote: 'MsgVote', append: 'MsgApp', heartbeat: 'MsgHeartbeat' } as const;

/** What stands in the sample of an entry, and on that of its copy. */
const WRITTEN = 'x=7';

export function LegendPanel() {
  const { layout, screen, stage, messageName } = useText();
  const { legend } = layout;
  const signs = { vote: stage.says.vote, append: WRITTEN, heartbeat: '♥' };
  return (
    <section className={styles.legend} aria-label={legend.title}>
      <h2>{legend.title}</h2>
      <dl className={styles.rows}>
        {ROLES.map((role) => (
          <Row key={role} name={screen.role[role]} means={legend.role[role]}>
            <svg width="44" height="26" viewBox="-22 -13 44 26" aria-hidden="true">
              <NodeShape role={role} radius={10} />
            </svg>
          </Row>
        ))}
        <Row name={legend.timer} means={legend.timerMeans}>
          <svg className={styles.timer} width="44" height="26" viewBox="-22 -13 44 26" aria-hidden="true">
            <circle r="10" />
            <path d="M0-10A10 10 0 1 0 8.7 5" />
          </svg>
        </Row>
        {KINDS.map((kind) => (
          <Row key={kind} name={messageName(TYPES[kind])} means={legend.kind[kind]}>
            <Sign kind={kind}>{signs[kind]}</Sign>
          </Row>
        ))}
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
      </dt>
      <dd>{means}</dd>
    </div>
  );
}

function Sign({ kind, children }: { readonly kind: MessageKind; readonly children: ReactNode }) {
  return (
    <span className={styles.sign} data-kind={kind} aria-hidden="true">
      {children}
    </span>
  );
}

function Cell({ children }: { readonly children: ReactNode }) {
  return <span className={styles.cell}>{children}</span>;
}
