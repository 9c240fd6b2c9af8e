/** The store of a member: all revisions that it keeps, its leases, and its database file. */
import { useMemo, useState } from 'react';
import type { EntryId } from '#raft';
import { leaderOf, type NodeView } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useFrame, useSession, useSessionState, useShownTime, useText } from '#ui/session-context.tsx';
import { failureText } from '#view/narrate';
import { ETCD_WORDS } from '../text/index.ts';
import { bytesText, cellLabel, leftOf, readAt, storeHistoryOf, storeScene, type Write } from '../view/index.ts';
import styles from './etcd.module.css';
import { LostWrites } from './lost-writes.tsx';
import { Read, Revisions } from './revisions.tsx';
import { useEtcdHistory } from './use-etcd.ts';
import layout from './workbench.module.css';

type Server = NonNullable<NodeView['server']>;

const NO_WRITES: readonly Write[] = [];

interface StoreProps {
  readonly node: NodeView;
  /** Several terminals need the space, so that a small stage shows the current values without their history. */
  readonly isBrief: boolean;
}

export function Store({ node, isBrief }: StoreProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const text = useText();
  const { server, failure } = node;
  if (server !== undefined) return <Running node={node} server={server} isBrief={isBrief} />;
  return (
    <div className={`${styles.store} ${layout.store}`}>
      <p>{words.noStore(node.id)}</p>
      {failure !== undefined && <p className={styles.alarm}>{failureText(text, failure)}</p>}
    </div>
  );
}

function Running({ node, server, isBrief }: StoreProps & { readonly server: Server }) {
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
    session.select(made === undefined ? null : { type: 'entry', node: node.id, ...made });
  };
  return (
    <section
      className={`${styles.store} ${layout.store}`}
      aria-label={words.store(node.id, revision)}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard.
      tabIndex={0}
      data-brief={isBrief || recovery !== undefined || alarms.length + server.leases.length > 0 || scene.rows.length > 2}
    >
      <h3>{words.store(node.id, revision)}</h3>
      {alarms.length > 0 && <p className={styles.alarm}>{words.alarm(alarms.join(', '))}</p>}
      {recovery !== undefined && <LostWrites recovery={recovery} />}
      {scene.rows.length === 0 ? (
        <p className={styles.hint}>
          {words.noKeys} <span className={layout.optional}>{words.storeMeans}</span>
        </p>
      ) : (
        <>
          <div className={layout.history}>
            <Revisions scene={scene} chosen={at} onChoose={choose} thereAt={thereAt}>
              <Watches server={server} />
            </Revisions>
          </div>
          <div className={isRedundant ? layout.repeated : undefined}>
            <Read revision={at} isRefused={at < compacted} isCurrent={at === revision} table={table} />
          </div>
          {compacted > 1 && <p className={styles.hint}>{words.compacted(compacted)}</p>}
          {scene.olderRevisions > 0 && <p className={styles.hint}>{words.older(scene.olderRevisions)}</p>}
          {scene.moreKeys > 0 && <p className={styles.hint}>{words.moreKeys(scene.moreKeys)}</p>}
        </>
      )}
      <Leases server={server} nodes={nodes} />
      <Database server={server} />
    </section>
  );
}

/** Those that are up to date wait for the next revision. */
function Watches({ server: { watches, revision } }: { readonly server: Server }) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const waiting = watches.filter(({ next }) => next > revision);
  if (waiting.length === 0) return null;
  const keys = [...new Set(waiting.map(({ key }) => key))].join(', ');
  return (
    <td className={styles.watches} title={words.watching(keys)}>
      <span className="hidden-text">{words.watching(keys)}</span>
      <span aria-hidden="true">◉</span>
    </td>
  );
}

/** The leases of a member, with the time left as the leader counts it: no other member does. */
function Leases({ server: { leases }, nodes }: { readonly server: Server; readonly nodes: readonly NodeView[] }) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const frame = useFrame();
  const time = useShownTime(frame);
  const leader = leaderOf({ nodes });
  if (leases.length === 0) return null;
  const { leases: counted = [], clock = 0, toldAt = 0 } = leader?.server ?? {};
  return (
    <ul className={styles.leases} aria-label={words.leases}>
      {leases.map(({ id, ttl, keys }) => {
        const left = leftOf(counted.find((lease) => lease.id === id)?.end, clock, (time - toldAt) / 1_000);
        return (
          <li key={id} title={words.lease(id, ttl)}>
            <Ring part={left === undefined ? undefined : left / (ttl * 1_000)} />
            <span>
              {words.leaseOf(keys.join(', '))}{' '}
              <small>{left === undefined ? words.notCounted : words.left(Math.ceil(left / 1_000), leader?.id ?? 0)}</small>
            </span>
          </li>
        );
      })}
    </ul>
  );
}

/** How much of a lease's time is left, 0 to 1. */
function Ring({ part }: { readonly part: number | undefined }) {
  return (
    <svg viewBox="0 0 20 20" aria-hidden="true" data-unknown={part === undefined}>
      <circle cx={10} cy={10} r={7} />
      {part !== undefined && (
        <circle cx={10} cy={10} r={7} pathLength={1} strokeDasharray={`${Math.min(1, part)} 1`} transform="rotate(-90 10 10)" />
      )}
    </svg>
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
      <h4 className={layout.history}>{words.database}</h4>
      <div className={styles.bar} aria-hidden="true">
        <i style={{ width: share(inUse) }} />
        <i style={{ width: share(size - inUse) }} />
      </div>
      <small>{words.size(bytesText(inUse), bytesText(size - inUse), bytesText(quota))}</small>
    </div>
  );
}
