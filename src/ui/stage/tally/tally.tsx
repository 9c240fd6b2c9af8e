/** Draws a tally, in the colour of the term that it inherits. */
import type { ReactNode } from 'react';
import type { TallyDot, TallyLine, TallyRow } from '#view/stage';
import { lineWidth, meterWidth, TALLY } from '#view/stage';
import styles from './tally.module.css';

/** Pixels: the height of the outline, and the radius of a slot. */
const HEIGHT = 17.5;
const RADIUS = 7.2;

/** The rows of one line, to the right of the origin. */
export function TallyRows({ rows }: { readonly rows: TallyLine }): ReactNode {
  return rows.map((row, position) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the rows never change order.
    <g key={position} transform={`translate(${lineWidth(rows.slice(0, position))} 0)`}>
      <Tally row={row} />
    </g>
  ));
}

/** One row of a tally, to the right of the origin. */
export function Tally({ row }: { readonly row: TallyRow }): ReactNode {
  const { dots, goal, bar, text, width } = row;
  const slots = goal?.slots ?? dots.length;
  const centreOf = (position: number): number => (position + 0.5) * TALLY.pitch + (position < slots ? 1.75 : TALLY.outline - 1);
  return (
    <g className={styles.tally} data-tally={goal?.state ?? ''}>
      <rect y={-HEIGHT / 2} width={width} height={HEIGHT} fill="transparent" />
      {goal !== undefined && (
        <rect className={styles.goal} x={1} y={-HEIGHT / 2} width={slots * TALLY.pitch + 1.5} height={HEIGHT} rx={HEIGHT / 2} />
      )}
      {dots.map((dot, position) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a slot is its position.
        <Slot key={position} {...dot} x={centreOf(position)} />
      ))}
      {bar !== undefined && <Bar {...bar} />}
      {text !== '' && (
        <text className={styles.count} x={meterWidth(row) + (meterWidth(row) > 0 ? 4 : 0)} dy="0.36em">
          {text}
        </text>
      )}
    </g>
  );
}

function Slot({ id, state, x }: TallyDot & { readonly x: number }): ReactNode {
  return (
    <g className={styles.slot} transform={`translate(${x} 0)`} data-state={state}>
      <circle r={state === 'empty' ? RADIUS - 1 : RADIUS} />
      {state === 'struck' && <path d="M-6 6 6-6" />}
      {id !== undefined && <text dy="0.36em">{id}</text>}
    </g>
  );
}

function Bar({ filled, tick }: NonNullable<TallyRow['bar']>): ReactNode {
  const width = TALLY.bar - 2;
  return (
    <g className={styles.bar}>
      <rect x={1} y={-4} width={width} height={8} rx={3} />
      <rect x={1} y={-4} width={width * filled} height={8} rx={3} data-filled="" />
      {tick !== undefined && <path d={`M${1 + width * tick} -7v14`} />}
    </g>
  );
}
