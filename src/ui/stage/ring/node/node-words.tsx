/** Draws the words beside a node in a row or a large cluster, its progress towards a majority, and the strip of its last entries. */
import type { NodeView } from '#sim';
import type { Majority, Role } from '#view/frame';
import { termLook } from '#view/frame';
import type { NodeWordsPlace } from '#view/stage';
import { STRIP, stripCells, WORDS } from '#view/stage';
import { Tally } from '../../tally/tally.tsx';
import styles from './node-words.module.css';
import { tallyMark } from './note-items.ts';

interface NodeWordsProps {
  readonly node: NodeView;
  readonly role: Role;
  readonly counts: Majority['of'] | undefined;
  readonly place: NodeWordsPlace;
}

/** Pixels from the top of a line to its baseline. */
const BASELINE = 12.5;

export function NodeWords({ node, role, counts, place }: NodeWordsProps) {
  const { x, y, width, height, side, title, fact, term, cells, isNews, tally = [] } = place;
  const factTop = title === undefined ? 0 : WORDS.line;
  const tallyTop = factTop + (fact === undefined ? 0 : WORDS.line);
  return (
    <g
      className={styles.words}
      transform={`translate(${(x - (side * width) / 2).toFixed(1)} ${(y - height / 2).toFixed(1)})`}
      data-side={side}
      data-in-row={'term' in place}
    >
      {title !== undefined && (
        <text className={styles.role} y={BASELINE} data-role={role}>
          {title}
        </text>
      )}
      {tally.map((row, i) => (
        <g
          // biome-ignore lint/suspicious/noArrayIndexKey: the rows never change order.
          key={i}
          transform={`translate(${((side - 1) * row.width) / 2} ${tallyTop + (i + 0.5) * WORDS.line})`}
          data-mark={tallyMark(counts)}
        >
          <Tally row={row} />
        </g>
      ))}
      {fact !== undefined && (
        <text className={styles.line} y={factTop + BASELINE} data-news={isNews} data-mark="note">
          {fact}
        </text>
      )}
      {term !== undefined && (
        <text className={styles.term} y={tallyTop + BASELINE} data-mark="term">
          {term}
        </text>
      )}
      {cells > 0 && <Strip node={node} left={((side - 1) * cells * STRIP.pitch) / 2} top={height - STRIP.pitch} />}
    </g>
  );
}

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
