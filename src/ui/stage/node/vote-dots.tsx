/**
 * One dot a voter round a candidate: hollow, half (its answer is on the way), full, crossed. Pre-votes are small squares. In a joint
 * configuration there are two rings, the incoming voters inside: both must be won.
 */

import type { VoteCount, VoteRing, VoteState } from '#view/frame';
import type { Detail } from '#view/stage';
import { ringPoint, voteRow } from '#view/stage';
import styles from './vote-dots.module.css';

export function VoteDots({ votes, detail }: { readonly votes: VoteCount; readonly detail: Detail }) {
  return (
    <g className={styles.votes} data-size={detail}>
      {votes.rings.map((ring, row) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the incoming voters are always the first ring.
        <Ring key={row} ring={ring} detail={detail} row={row} pre={votes.pre} />
      ))}
    </g>
  );
}

interface RingProps {
  readonly ring: VoteRing;
  readonly detail: Detail;
  readonly row: number;
  readonly pre: boolean;
}

function Ring({ ring, detail, row, pre }: RingProps) {
  const { angles, radius, size } = voteRow(detail, ring.dots.length, row);
  if (angles.length === 0) return null;
  return ring.dots.map((dot, i) => {
    const [x, y] = ringPoint(angles[i] ?? 0, radius);
    return (
      <g key={dot.id} transform={`translate(${x.toFixed(1)} ${y.toFixed(1)})`} data-mark={`vote ${dot.id}`}>
        <Dot state={dot.state} square={pre} r={pre ? size * 0.75 : size} />
      </g>
    );
  });
}

function Dot({ state, square, r }: { readonly state: VoteState; readonly square: boolean; readonly r: number }) {
  return (
    <g className={styles.vote} data-state={state}>
      <rect className={styles.dot} x={-r} y={-r} width={2 * r} height={2 * r} rx={square ? 0 : r} />
      {state === 'answering' && <path className={styles.half} d={square ? `M0 ${-r}H${-r}V${r}H0Z` : `M0 ${-r}A${r} ${r} 0 0 0 0 ${r}Z`} />}
      {state === 'refused' && <path className={styles.cross} d={`M${-r} ${-r}L${r} ${r}M${r} ${-r}L${-r} ${r}`} />}
    </g>
  );
}
