/** Draws the words beside a node, its progress towards a majority, and the strip of its last entries. */
import type { ReactNode } from 'react';
import type { NodeView } from '#sim';
import type { Majority, Role } from '#view/frame';
import { termLook } from '#view/frame';
import type { NodeWordsPlace, TallyRow } from '#view/stage';
import { STRIP, stripCells, TALLY, WORDS } from '#view/stage';
import styles from './node-words.module.css';

interface NodeWordsProps {
  readonly node: NodeView;
  readonly role: Role;
  readonly counts: Majority['of'] | undefined;
  readonly place: NodeWordsPlace;
}

/** Pixels from the top of a line to its baseline. */
const BASELINE = 12.5;

export function NodeWords({ node, role, counts, place }: NodeWordsProps) {
  const { x, y, width, height, side, title, fact, cells, isNews, tally = [] } = place;
  const tallyTop = title === undefined ? 0 : WORDS.line;
  const factTop = tallyTop + tally.length * WORDS.line;
  const tallyMark = counts && (counts === 'copies' ? counts : 'votes');
  return (
    <g
      className={styles.words}
      transform={`translate(${(x - (side * width) / 2).toFixed(1)} ${(y - height / 2).toFixed(1)})`}
      data-side={side}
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
          data-mark={tallyMark}
        >
          <Tally row={row} counts={counts} />
        </g>
      ))}
      {fact !== undefined && (
        <text className={styles.line} y={factTop + BASELINE} data-news={isNews} data-mark={isNews ? 'log' : (tallyMark ?? 'log')}>
          {fact}
        </text>
      )}
      {cells > 0 && <Strip node={node} left={((side - 1) * cells * STRIP.pitch) / 2} top={height - STRIP.pitch} />}
    </g>
  );
}

/** One row of dots with its count, to the right of the origin. */
export function Tally({
  row: { dots, filled, text, width },
  counts,
}: { readonly row: TallyRow } & Pick<NodeWordsProps, 'counts'>): ReactNode {
  const centres = Array.from({ length: dots }, (_, i) => i * TALLY.pitch + 6);
  return (
    <>
      <rect y={-WORDS.line / 2} width={width} height={WORDS.line} fill="transparent" />
      {centres.map((x, i) => (
        <circle key={x} className={styles.dot} cx={x} r={5} data-counts={counts} data-filled={i < filled} />
      ))}
      {text !== '' && (
        <text className={styles.count} x={dots * TALLY.pitch + 2} dy="0.36em">
          {text}
        </text>
      )}
    </>
  );
}

function Strip({ node, left, top }: { readonly node: NodeView; readonly left: number; readonly top: number }) {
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
