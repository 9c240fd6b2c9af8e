/** The marks on the table of revisions: compaction and watches under the columns, and leases under the rows. */
import { leaderOf, type NodeView } from '#sim';
import { alongRun } from '#ui/along-run.ts';
import { useWords } from '#ui/feature-text.ts';
import { useFrame, useShownTime } from '#ui/session-context.tsx';
import { ETCD_WORDS } from '../text/index.ts';
import { clipped, extendDeadlines, leftOf, type StoreScene, type WatchMark } from '../view/index.ts';
import styles from './etcd.module.css';

/** Characters of a key in the label of a watch. */
const KEY_LENGTH = 24;

export function RevisionSpans({
  scene: { columns, rows },
  watches,
}: {
  readonly scene: StoreScene;
  readonly watches: readonly WatchMark[];
}) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const compacted = columns.filter(({ isCompacted }) => isCompacted).length;
  return (
    <tfoot>
      {compacted > 0 && (
        <tr>
          <td />
          <td colSpan={compacted} className={styles.compacted}>
            {words.compacted}
          </td>
        </tr>
      )}
      {watches.map(({ node, key, start, isCanceled }) => {
        const before = columns.filter(({ revision }) => revision < start).length;
        const label = words.watch(node, rows.length === 1 && rows[0]?.key === key ? '' : clipped(key, KEY_LENGTH), start);
        return (
          <tr key={`${node} ${key} ${start} ${isCanceled}`}>
            <td colSpan={1 + before} />
            <td colSpan={columns.length - before + 1} className={styles.watch} data-canceled={isCanceled}>
              <div>
                <svg viewBox="0 0 12 12" aria-hidden="true">
                  <path d={isCanceled ? 'M1 1l10 10M11 1L1 11' : 'M1 2l9 4-9 4Z'} />
                </svg>
              </div>
              {isCanceled ? words.canceled(label) : label}
            </td>
          </tr>
        );
      })}
    </tfoot>
  );
}

const useDeadlines = alongRun(extendDeadlines);

interface LeaseProps {
  readonly lease: NonNullable<NodeView['server']>['leases'][number];
  /** The members of the lease's cluster. */
  readonly nodes: readonly NodeView[];
}

/** A lease, with the time left as the leader counts it: no other member does. */
export function Lease({ lease: { id, ttl }, nodes }: LeaseProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const frame = useFrame();
  const time = useShownTime(frame);
  const leader = leaderOf({ nodes });
  const { leases = [], clock = 0, toldAt = 0 } = leader?.server ?? {};
  const end = leases.find((each) => each.id === id)?.end;
  const original = useDeadlines(({ deadlines }) => deadlines).findLast(
    (each) => each.id === id && each.cluster === nodes[0]?.cluster && each.frame <= frame.number,
  );
  const left = leftOf(end, clock, (time - toldAt) / 1_000);
  const status = left === undefined ? words.notCounted : left === 0 ? words.expired : words.left(Math.ceil(left / 1_000), leader?.id ?? 0);
  return (
    <span className={styles.lease} title={words.lease(id, ttl)}>
      <svg viewBox="0 0 20 20" aria-hidden="true" data-unknown={left === undefined}>
        <circle cx={10} cy={10} r={7} />
        {left !== undefined && (
          <circle
            cx={10}
            cy={10}
            r={7}
            pathLength={1}
            strokeDasharray={`${Math.min(1, left / (ttl * 1_000))} 1`}
            transform="rotate(-90 10 10)"
          />
        )}
      </svg>
      <span>
        <b>{words.leaseFor(ttl)}</b> {status}
        {original !== undefined && original.end !== end && (
          <span className={styles.deadline} data-passed={time > original.time}>
            {words.deadline[time > original.time ? 'passed' : 'ahead']((Math.abs(time - original.time) / 1e6).toFixed(1))}
          </span>
        )}
      </span>
    </span>
  );
}
