/** One region of the Regions view: its name and key range, its replicas, and a split or a move that is under way. */

import { memo } from 'react';
import { chooseView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { termStyle } from '#ui/kit/ring.ts';
import { useSession } from '#ui/session-context.tsx';
import { letterWidth } from '#view/drawing';
import { textWidth } from '#view/stage';
import { REGIONS_WORDS } from '../text/index.ts';
import {
  type Detail,
  describeRegion,
  describeReplica,
  type GridLayout,
  keyLabel,
  type RegionSummary,
  type Replica,
} from '../view/index.ts';
import styles from './regions-view.module.css';

/** Characters of keys that a label lists before it only counts them. */
const LISTED_KEYS = 14;
/** Pixels of a replica that has room for a role and a number in one line. */
const WIDE_REPLICA = 125;
/** The states that have their term's colour, and the pixels of a replica that has room for the state and `t1`. */
const TERM_FROM: Partial<Record<Replica['state'], number>> = {
  leader: 64,
  follower: 80,
  learner: 80,
  candidate: 92,
  'pre-candidate': 118,
};
/** Pixels of each further digit of a term. */
const DIGIT_WIDTH = letterWidth('wide', 12);

interface RowProps {
  readonly summary: RegionSummary;
  /** One for each column. */
  readonly replicas: readonly (Replica | undefined)[];
  readonly layout: GridLayout;
  readonly isShown: boolean;
  /** It has just been split off the row above. */
  readonly isNew: boolean;
  readonly detail: Detail | undefined;
}

/** Most events change one region or none, so a row is compared by its content. */
export const RegionRow = memo(
  function RegionRow(props: RowProps) {
    const { overview: words } = useWords(REGIONS_WORDS);
    const { summary, replicas, layout, isShown, isNew, detail } = props;
    const splitKey = summary.splitKey ?? (isNew ? summary.from : undefined);
    const leaderTerm = replicas.find((replica) => replica?.state === 'leader')?.term;
    const isPending = summary.splitKey !== undefined;
    return (
      <li className={styles.row} data-shown={isShown}>
        <Label {...props} />
        <i className={styles.line} style={{ width: replicas.length * layout.column }} />
        {replicas.map(
          (replica, column) => replica && <ReplicaButton key={replica.node} {...{ replica, column, layout, detail, leaderTerm }} />,
        )}
        <MoveArrow {...props} />
        {splitKey !== undefined && (
          <p className={styles.split} data-pending={isPending}>
            {layout.row - layout.cell >= 14 && <b>{(isPending ? words.splitting : words.split)(keyLabel(splitKey).text)}</b>}
          </p>
        )}
      </li>
    );
  },
  (before, after) => JSON.stringify(before) === JSON.stringify(after),
);

/** Pixels of a label's column that its text cannot use. */
const LABEL_PADDING = 8;

function Label({ summary, layout, isShown }: RowProps) {
  const session = useSession();
  const text = useWords(REGIONS_WORDS);
  const { overview: words, regions: names } = text;
  const { region, from, to, available, voters, health, keys, isJoint } = summary;
  const description = describeRegion(summary, text);
  const isListed = keys.join(', ').length <= LISTED_KEYS && textWidth(words.keyList(keys), 12) + LABEL_PADDING <= layout.label;
  const contents = keys.length === 0 ? '' : isListed ? words.keyList(keys) : words.keyCount(keys.length);
  const status = isJoint ? words.joint : health === 'healthy' ? contents : words.up(available, voters);
  const isBrief = layout.label < (layout.isTall ? 100 : 170);
  return (
    <button
      type="button"
      className={styles.label}
      title={words.choose(description)}
      aria-label={description}
      aria-current={isShown}
      data-low=""
      data-health={health}
      onClick={() => session.chooseRegion(session.store.getState().chosenRegion === region ? null : region)}
    >
      <b data-region={region}>{layout.isNarrow && !layout.isTall ? names.short(region) : names.region(region)}</b>
      <span>{(isBrief ? words.briefRange : words.range)(keyLabel(from).text, keyLabel(to).text)}</span>
      {layout.row >= 3.6 * layout.font && <span>{status}</span>}
    </button>
  );
}

interface ReplicaProps extends Pick<RowProps, 'layout' | 'detail'> {
  readonly replica: Replica;
  readonly column: number;
  /** Undefined if the region has no leader. */
  readonly leaderTerm: number | undefined;
}

/** Not a tab stop: the label chooses the same region by keyboard. */
function ReplicaButton({ replica, column, layout, detail, leaderTerm }: ReplicaProps) {
  const session = useSession();
  const text = useWords(REGIONS_WORDS);
  const { overview: words, regions: names } = text;
  const { region, state, change, isAsleep, term, vote, last, applied, epoch } = replica;
  const mark = change ?? (isAsleep ? 'asleep' : undefined);
  const exists = state !== 'missing' && state !== 'tombstone';
  const description = describeReplica(replica, text);
  const width = layout.column - 2 * layout.gap;
  const numbers = {
    term: words.term(term, layout.isTall && width >= 95 ? vote : 0),
    last: words.last(last),
    applied: words.applied(applied),
    epoch: epoch && names.epoch(epoch.members, epoch.keys),
  };
  // Each colour in a row is named at least once.
  const namesTerm = state === 'leader' || term !== leaderTerm;
  const widthWithTerm = (TERM_FROM[state] ?? Number.POSITIVE_INFINITY) + DIGIT_WIDTH * (String(term).length - 1);
  const termNote = namesTerm && width >= widthWithTerm ? `t${term}` : undefined;
  const note = (exists && detail && numbers[detail]) || (mark && words.marks[mark]);
  const hasRoom = layout.isTall || width >= WIDE_REPLICA;
  return (
    <button
      type="button"
      className={styles.replica}
      style={{ ...termStyle(term), left: layout.label + column * layout.column + layout.gap }}
      tabIndex={-1}
      data-low=""
      title={words.open(description)}
      aria-label={description}
      data-state={state}
      data-mark={mark}
      onClick={() => {
        session.chooseRegion(region);
        chooseView(session, { name: 'cluster' });
      }}
    >
      <b>{(width < 90 && words.briefStates[state]) || words.states[state]}</b>
      {note && hasRoom ? <span>{note}</span> : termNote && <span>{termNote}</span>}
    </button>
  );
}

/** An arrow from the replica that leaves to the one that replaces it, or from the leader to its successor. It passes under the replicas between them. */
function MoveArrow({ summary: { move }, replicas, layout: { label, column, gap, row, cell } }: RowProps) {
  const [from = -1, to = -1] = move?.map((node) => replicas.findIndex((replica) => replica?.node === node)) ?? [];
  if (from < 0 || to < 0 || from === to) return null;
  const sign = Math.sign(to - from);
  const [start, end] = [label + (from + 0.5 + sign / 2) * column, label + (to + 0.5 - sign / 2) * column];
  const [middle, head] = [row / 2, Math.min(9, row / 3, column / 9)];
  const detour = start === end ? '' : `H${start}V${middle + cell / 2 + (row - cell) / 4}H${end - sign * 2}V${middle}`;
  return (
    <svg className={styles.move} width={label + replicas.length * column} height={row} data-move={move?.join(' ')} aria-hidden="true">
      <path d={`M${start - sign * gap} ${middle}${detour}H${end + sign * (gap - head)}`} fill="none" />
      <path d={`M${end + sign * (gap + 2)} ${middle}l${-sign * head * 1.6} ${-head}v${2 * head}Z`} stroke="none" />
    </svg>
  );
}
