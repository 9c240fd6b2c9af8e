/** A role as a shape: circle, diamond (dashed before the real vote), filled square, triangle, hatched when down. */
import { memo } from 'react';
import type { Term } from '#raft';
import type { Role } from '#view/frame';
import { DIAMOND } from '#view/stage';
import styles from './node-shape.module.css';
import { termStyle } from './term-style.ts';

interface NodeShapeProps {
  readonly role: Role;
  readonly radius: number;
  /** Gives the shape its colour. Without it, the shape inherits its node's colour, or is grey. */
  readonly term?: Term | undefined;
  readonly paused?: boolean;
  /** It leads a term that is over. */
  readonly stale?: boolean;
  /** A badge names the role, so a crashed node needs neither hatching nor a cross. */
  readonly hasBadge?: boolean;
}

/** Up to this radius, a shape has thinner lines, which leaves room for a number inside. */
const SMALL = 14;

export const NodeShape = memo(function NodeShape({ role, radius, term, paused = false, stale = false, hasBadge = false }: NodeShapeProps) {
  return (
    <g
      className={styles.shape}
      style={term === undefined ? undefined : termStyle(term)}
      data-role={role}
      data-stale={stale}
      data-plain={hasBadge}
      data-small={radius <= SMALL}
    >
      <Outline role={role} r={radius} />
      {role === 'down' && !hasBadge && <path className={styles.cross} d={cross(radius * 0.78)} />}
      {role === 'stopped' && (
        <rect className={styles.stop} x={-radius * 0.2} y={-radius * 1.28} width={radius * 0.4} height={radius * 0.4} rx={2} />
      )}
      {paused && <PauseBars r={radius} />}
    </g>
  );
});

function cross(r: number): string {
  return `M${-r} ${-r}L${r} ${r}M${r} ${-r}L${-r} ${r}`;
}

function Outline({ role, r }: { readonly role: Role; readonly r: number }) {
  switch (role) {
    case 'leader': {
      const half = r * 0.93;
      return <rect className={styles.outline} x={-half} y={-half} width={2 * half} height={2 * half} rx={r * 0.3} />;
    }
    case 'candidate':
    case 'pre-candidate': {
      const d = r * DIAMOND;
      return <path className={styles.outline} d={`M0 ${-d}L${d} 0L0 ${d}L${-d} 0Z`} />;
    }
    case 'learner':
      return <path className={styles.outline} d={`M0 ${-r * 1.15}L${r * 1.05} ${r * 0.8}L${-r * 1.05} ${r * 0.8}Z`} />;
    default:
      return <circle className={styles.outline} r={r} />;
  }
}

function PauseBars({ r }: { readonly r: number }) {
  const at = r * 0.9;
  // The badge shrinks with the node, so that it leaves the number free.
  const scale = Math.max(0.4, Math.min(1, r / 32));
  return (
    <g transform={`translate(${-at} ${-at}) scale(${scale})`}>
      <circle className={styles.badge} r={11} />
      <path className={styles.bars} d="M-3.2-5v10M3.2-5v10" />
    </g>
  );
}
