/** Draws the last entries of a node's log in its note. */
import type { NodeView } from '#sim';
import { termLook } from '#view/frame';
import { STRIP, stripCells } from '#view/stage';
import styles from './log-strip.module.css';

export function Strip({ node, left, top }: { readonly node: NodeView; readonly left: number; readonly top: number }) {
  return (
    <g transform={`translate(${left} ${top})`} data-mark="strip">
      {stripCells(node).map(({ index, term, isOnDisk, isCommitted }, i) => {
        const { slot, striped } = termLook(term);
        return (
          <rect
            key={index}
            className={styles.cell}
            x={i * STRIP.pitch + 1}
            y={1}
            width={STRIP.pitch - 2}
            height={STRIP.pitch - 2}
            rx={2}
            style={{ fill: `var(--term-${slot})` }}
            data-index={index}
            data-stable={isOnDisk}
            data-committed={isCommitted}
            data-striped={striped}
          />
        );
      })}
    </g>
  );
}
