/** The store of a member: all revisions that it keeps, its leases, and its database file. */

import { useMemo, useState } from 'react';
import type { EntryId } from '#raft';
import type { NodeView } from '#sim';
import { alongRun } from '#ui/along-run.ts';
import { useWords } from '#ui/feature-text.ts';
import { useFrame, useSession, useSessionState, useText } from '#ui/session-context.tsx';
import { failureText } from '#view/step';
import { ETCD_WORDS } from '../text/index.ts';
import {
  bytesText,
  cellLabel,
  extendExpiries,
  readAt,
  type StoreScene,
  storeHistoryOf,
  storeScene,
  type Write,
  watchMarks,
} from '../view/index.ts';
import styles from './etcd.module.css';
import { LostWrites } from './lost-writes.tsx';
import { Lease, RevisionSpans } from './revision-marks.tsx';
import { Read, Revisions } from './revisions.tsx';
import { StoreDescription } from './store-description.tsx';
import { useEtcdHistory } from './use-etcd.ts';
import layout from './workbench.module.css';

type Server = NonNullable<NodeView['server']>;

const NO_WRITES: readonly Write[] = [];
const useExpiries = alongRun(extendExpiries);

interface StoreProps {
  readonly node: NodeView;
}

export function Store({ node }: StoreProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const text = useText();
  const { server, failure } = node;
  if (server !== undefined) return <Running node={node} server={server} />;
  return (
    <div className={`${styles.store} ${layout.store}`}>
      <StoreDescription node={node} />
      <p>{words.noStore(node.id)}</p>
      {failure !== undefined && <p className={styles.alarm}>{failureText(text, failure)}</p>}
    </div>
  );
}

function Running({ node, server }: StoreProps & { readonly server: Server }) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const session = useSession();
  const cluster = storeHistoryOf(useEtcdHistory(), node);
  const writes = cluster?.writes ?? NO_WRITES;
  const frame = useFrame();
  const nodes = frame.nodes.filter((each) => each.cluster === node.cluster);
  const recovery = cluster?.recoveryAt(frame.number);
  const thereAt = (of: number) => nodes.filter((each) => each.server?.revision === of).map(({ id }) => `n${id}`);
  const { revision, compacted, alarms } = server;
  const scene = useMemo(() => storeScene(writes, { revision, compacted }), [writes, revision, compacted]);
  const [wanted, setWanted] = useState<number>();
  const entry = useSessionState(({ selection }) => (selection?.type === 'entry' ? selection.index : 0));
  const chosen = scene.columns.find((column) => column.entry?.index === entry)?.revision ?? wanted;
  const at = chosen !== undefined && chosen <= revision ? chosen : revision;
  const table = useMemo(() => readAt(writes, at), [writes, at]);
  // The table of revisions already shows the current values, unless it had to shorten them or leave them out.
  const isRedundant =
    at === revision && scene.olderRevisions === 0 && table.every(([, value]) => value === '' || cellLabel(value) === value);
  const choose = (of: number, made: EntryId | undefined) => {
    setWanted(of);
    session.select(made === undefined ? null : { type: 'entry', node: node.id, term: made.term, index: made.index });
  };
  const watches = watchMarks(nodes, (number) => session.frame(number), frame.number);
  return (
    <section
      className={`${styles.store} ${layout.store}`}
      aria-label={words.store(node.id, revision)}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard.
      tabIndex={0}
    >
      <StoreDescription node={node} scene={scene} watches={watches} />
      <h3>{words.store(node.id, revision)}</h3>
      {alarms.length > 0 && <p className={styles.alarm}>{words.alarm(alarms.join(', '))}</p>}
      {scene.rows.length + watches.length > 0 && (
        <Revisions
          scene={scene}
          chosen={at}
          onChoose={choose}
          thereAt={thereAt}
          noteOf={(row) => <KeyLease row={row} scene={scene} node={node} nodes={nodes} />}
        >
          <RevisionSpans scene={scene} watches={watches} />
        </Revisions>
      )}
      {scene.rows.length === 0 && (
        <p className={styles.hint}>
          {words.noKeys} <span className={layout.optional}>{words.storeMeans}</span>
        </p>
      )}
      {recovery !== undefined && <LostWrites recovery={recovery} />}
      <Database server={server} />
      {scene.rows.length > 0 && !isRedundant && <Read revision={at} isRefused={at < compacted} isCurrent={at === revision} table={table} />}
      {scene.olderRevisions > 0 && <p className={styles.hint}>{words.older(scene.olderRevisions)}</p>}
      {scene.moreKeys > 0 && <p className={styles.hint}>{words.moreKeys(scene.moreKeys)}</p>}
      <OtherLeases scene={scene} node={node} nodes={nodes} />
    </section>
  );
}

interface LeasesProps extends StoreProps {
  readonly scene: StoreScene;
  /** The members of the node's cluster. */
  readonly nodes: readonly NodeView[];
}

/** The lease of a key, or the expiry that deleted it. */
function KeyLease({ row, scene, node, nodes }: LeasesProps & { readonly row: StoreScene['rows'][number] }) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const expired = useExpiries(({ keys }) => keys);
  const lease = node.server?.leases.find(({ keys }) => keys.includes(row.key));
  if (lease !== undefined) return <Lease lease={lease} nodes={nodes} />;
  const latest = scene.columns[row.cells.findLastIndex(({ kind }) => kind !== 'none')]?.revision;
  const hasExpired = expired.some(({ cluster, key, revision }) => cluster === node.cluster && key === row.key && revision === latest);
  return hasExpired && <b className={styles.expired}>{words.leaseExpired}</b>;
}

/** The leases that have no row in the table. */
function OtherLeases({ scene, node, nodes }: LeasesProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const leases = node.server?.leases.filter(({ keys }) => !scene.rows.some(({ key }) => keys.includes(key))) ?? [];
  if (leases.length === 0) return null;
  return (
    <ul className={styles.leases} aria-label={words.leases}>
      {leases.map((lease) => (
        <li key={lease.id}>
          {words.leaseOf(lease.keys.join(', '))} <Lease lease={lease} nodes={nodes} />
        </li>
      ))}
    </ul>
  );
}

/** Below this share of the quota, the size is left out where space is short. */
const VISIBLE = 0.02;

function Database({ server: { database } }: { readonly server: Server }) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const { size, inUse, quota } = database;
  const isFilling = size > quota * VISIBLE;
  const share = (bytes: number) => `${(100 * bytes) / Math.max(size, quota)}%`;
  return (
    <div className={isFilling ? styles.database : `${styles.database} ${layout.optional}`}>
      <h4 className={layout.optional}>{words.database}</h4>
      <div className={styles.bar} aria-hidden="true">
        <i style={{ width: share(inUse) }} />
        <i style={{ width: share(size - inUse) }} />
      </div>
      <small>{words.size(bytesText(inUse), bytesText(size - inUse), bytesText(quota))}</small>
    </div>
  );
}
