/** The nodes of the Regions view as columns of replicas, grouped by zone. */
import { type CSSProperties, memo } from 'react';
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { REGIONS_WORDS } from '../text/index.ts';
import { type ColumnLayout, diskOf, type NodeColumn, type Replica } from '../view/index.ts';
import { together } from '../view/together.ts';
import styles from './regions-view.module.css';
import { ReplicaShape } from './replica-shape.tsx';
import { useTraffic } from './use-traffic.ts';

interface NodeColumnsProps {
  readonly columns: readonly NodeColumn[];
  readonly layout: ColumnLayout;
  readonly shown: number;
  /** The frame whose fsyncs the columns show; undefined: they show none. */
  readonly syncsAt: Frame | undefined;
  readonly onOpen: (region: number) => void;
}

export function NodeColumns({ columns, ...rest }: NodeColumnsProps) {
  const { screen } = useWords(REGIONS_WORDS);
  const zones = [...together(columns, ({ zone }) => zone)];
  const hasZones = zones.some(([zone]) => zone !== 0);
  const { perRow, rows } = rest.layout;
  return (
    <div className={styles.zones}>
      {zones.map(([zone, members]) => (
        <div key={zone} className={styles.zone} style={{ '--nodes': members.length, '--per-row': perRow, '--rows': rows } as CSSProperties}>
          {hasZones && <p className={styles.zoneName}>{zone === 0 ? '–' : screen.zone(zone)}</p>}
          <div className={styles.columns}>
            {members.map((column) => (
              <Column key={column.node} column={column} {...rest} />
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}

function Column({ column, layout, shown, syncsAt, onOpen }: Omit<NodeColumnsProps, 'columns'> & { readonly column: NodeColumn }) {
  const { overview: words, regions: names, screen } = useWords(REGIONS_WORDS);
  const { node, state, replicas } = column;
  const { perRow, hasSlots, detail } = layout;
  const status = {
    up: names.leads(replicas.filter((replica) => replica.state === 'leader').length),
    down: screen.role.down,
    stopped: screen.role.stopped,
    paused: screen.frozen,
    isolated: words.isolated,
    draining: words.draining,
  }[state];
  return (
    <div className={styles.column} data-node-column={node} data-state={state}>
      <p className={styles.header}>
        <b>{names.node(node)}</b> <span>{status}</span>
      </p>
      <div className={styles.replicas} data-detail={detail}>
        {replicas.map(({ position, ...replica }) => (
          <ReplicaButton
            key={replica.region}
            {...replica}
            node={node}
            slot={hasSlots ? `${Math.floor(position / perRow) + 1} / ${(position % perRow) + 1}` : undefined}
            detail={detail}
            isShown={replica.region === shown}
            onOpen={onOpen}
          />
        ))}
      </div>
      {syncsAt !== undefined && <Syncs frame={syncsAt} node={node} />}
    </div>
  );
}

interface ReplicaProps extends Omit<Replica, 'position'> {
  readonly node: NodeId;
  /** The grid area; undefined: the next free one. */
  readonly slot: string | undefined;
  readonly detail: ColumnLayout['detail'];
  readonly isShown: boolean;
  readonly onOpen: (region: number) => void;
}

export const MARKS = { adding: '+', removing: '−', asleep: 'z' } as const;

/** Not a tab stop: the key range opens the same regions by keyboard. */
const ReplicaButton = memo(function ReplicaButton(props: ReplicaProps) {
  const { region, node, state, change, isAsleep, term, applied, slot, detail, isShown, onOpen } = props;
  const { overview: words, regions: names } = useWords(REGIONS_WORDS);
  const mark = change ?? (isAsleep ? 'asleep' : undefined);
  const hasProgress = state !== 'missing' && state !== 'tombstone';
  const description = [
    words.replica(region, node, words.states[state]),
    ...(hasProgress ? [words.progress(term, applied)] : []),
    ...(mark === undefined ? [] : [words.marks[mark]]),
  ].join(', ');
  return (
    <button
      type="button"
      className={styles.replica}
      style={{ gridArea: slot }}
      tabIndex={-1}
      data-low=""
      title={description}
      aria-label={description}
      data-state={state}
      data-mark={mark}
      data-shown={isShown}
      onClick={() => onOpen(region)}
    >
      {detail !== 'name' && detail !== 'mark' && <ReplicaShape state={state} />}
      <b>
        {names.short(region)}
        {mark !== undefined && detail !== 'name' && ` ${MARKS[mark]}`}
      </b>
      {detail === 'term' && hasProgress && <span>{words.term(term)}</span>}
      {detail === 'state' && hasProgress && <span>{names.state(term, applied)}</span>}
    </button>
  );
});

/** Fsyncs that a column shows, the newest last. */
const SHOWN_SYNCS = 3;

/** Each box is one fsync, and counts the regions whose writes it covers. */
function Syncs({ frame, node }: { readonly frame: Frame; readonly node: NodeId }) {
  const { overview: words, regions: names } = useWords(REGIONS_WORDS);
  const { done, waiting } = diskOf(useTraffic(frame), frame, node);
  return (
    <p className={styles.syncs}>
      <span>{words.fsync}</span>
      {[...done, ...waiting].slice(-SHOWN_SYNCS).map((sync) => {
        const describe = sync === waiting[0] ? names.running : waiting.includes(sync) ? names.next : names.done;
        return (
          <b
            key={sync.end}
            className={styles.sync}
            title={describe(sync.regions.map(names.short).join(', '))}
            data-pending={waiting.includes(sync)}
          >
            {sync.regions.length}
          </b>
        );
      })}
    </p>
  );
}
