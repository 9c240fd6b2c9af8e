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
  const { x, y, width, height, side, title, fact, term, cells, isNews, tally = [] } = place;
  const factTop = title === undefined ? 0 : WORDS.line;
  const tallyTop = factTop + (fact === undefined ? 0 : WORDS.line);
  const tallyMark = counts === 'pre-votes' ? 'votes' : counts === undefined || counts === 'contacts' ? 'quorum' : counts;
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
          data-mark={tallyMark}
        >
          <Tally row={row} counts={counts} />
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

/** One row of a tally, to the right of the origin. */
export function Tally({ row: { dots, bar, text, width }, counts }: { readonly row: TallyRow } & Pick<NodeWordsProps, 'counts'>): ReactNode {
  const barWidth = TALLY.bar - 2;
  return (
    <g className={styles.tally} data-counts={counts}>
      <rect y={-WORDS.line / 2} width={width} height={WORDS.line} fill="transparent" />
      {dots.map(({ id, state }, position) => (
        <g key={id} className={styles.dot} transform={`translate(${(position + 0.5) * TALLY.pitch} 0)`} data-state={state}>
          <circle r={7.4} />
          {state === 'struck' && <path d="M-7 7 7-7" />}
          <text dy="0.36em">{id}</text>
        </g>
      ))}
      {bar !== undefined && (
        <g className={styles.bar}>
          <rect x={1} y={-4} width={barWidth} height={8} rx={3} />
          <rect x={1} y={-4} width={barWidth * bar.filled} height={8} rx={3} data-filled="" />
          {bar.tick !== undefined && <path d={`M${1 + barWidth * bar.tick} -7v14`} />}
        </g>
      )}
      {text !== '' && (
        <text className={styles.count} x={dots.length * TALLY.pitch + (bar ? TALLY.bar : 0) + 2} dy="0.36em">
          {text}
        </text>
      )}
    </g>
  );
}
