/** The card of a message that ends at a wall, or that waits or is selected in rows, with its name and payload. */

import { memo, type ReactNode } from 'react';
import type { Term } from '#raft';
import type { MessageShape } from '#view/frame';
import { cellShapes } from '#view/log';
import { arrowheadOffset, CARD, type MessageCard, type Point, type Trip } from '#view/stage';
import { Shapes } from '../../../pictures/shapes.tsx';
import { termStyle } from '../node/term-style.ts';
import { rectPath } from '../overlay/paint.ts';
import styles from './flight-mark.module.css';
import { arrowheadTransform } from './flight-shape.ts';

export type Arrowhead = Trip['arrowhead'];

interface CardProps {
  readonly card: MessageCard;
  readonly shape: MessageShape;
  readonly isLost: boolean;
  readonly arrowhead: Arrowhead;
}

export const Card = memo(function Card({ card, shape, isLost, arrowhead }: CardProps): ReactNode {
  const { width, height, lines, cells } = card;
  const radians = ((arrowhead === 'none' ? 180 : arrowhead) * Math.PI) / 180;
  const direction = { x: Math.cos(radians), y: Math.sin(radians) };
  const top = CARD.padding - height / 2;
  const corner = shape === 'box' ? 1 : cells.length > 0 ? 6 : 10;
  return (
    <>
      <path className={styles.body} d={rectPath(-width / 2, -height / 2, width, height, corner)} />
      {arrowhead !== 'none' && (
        <path
          className={styles.arrowhead}
          data-arrowhead={arrowhead}
          d="M-5.5-4.5 6 0-5.5 4.5-3 0Z"
          transform={arrowheadTransform(card, direction)}
        />
      )}
      {lines.map((line, i) => (
        <text key={line} className={styles.glyph} y={top + (i + 0.5) * CARD.line - (cells.length > 0 ? 1 : 0)} dy="0.36em">
          {line}
        </text>
      ))}
      {cells.map((cell) => (
        <Cell key={cell.x} {...cell} y={top + lines.length * CARD.line + CARD.cell / 2} />
      ))}
      {isLost && <Cross {...arrowheadOffset(card, direction.x, direction.y)} />}
    </>
  );
});

/** An entry, the block of a snapshot, or the count of the entries that are left out. */
export function Cell({ term, values, text, x, y, width }: MessageCard['cells'][number] & { readonly y: number }): ReactNode {
  if (term === undefined)
    return (
      <text className={styles.glyph} x={x} y={y} dy="0.36em">
        {text}
      </text>
    );
  const box = { x: x - width / 2, y: y - CARD.cell / 2, width, height: CARD.cell };
  if (values === undefined) return <Shapes shapes={cellShapes({ term, label: text, state: 'stored' }, box)} />;
  return (
    <>
      <path className={styles.snapshot} d={rectPath(box.x, box.y, width, CARD.cell, 3)} />
      <text className={styles.snapshotText} x={x} y={text === '' ? y : y - CARD.line / 2} dy="0.36em">
        {values}
      </text>
      <text className={styles.snapshotText} x={x} y={y + CARD.line / 2} dy="0.36em">
        {text}
      </text>
    </>
  );
}

/** Marks a lost message. On a card it replaces the arrowhead, so the words stay readable. */
export function Cross({ x, y }: Point): ReactNode {
  return <path className={styles.cross} data-cross d={`M${(x - 5).toFixed(1)} ${(y - 5).toFixed(1)}l10 10m0-10-10 10`} />;
}

interface MessageSampleProps {
  readonly term: Term;
  readonly shape: MessageShape;
  readonly status: string;
  readonly children: ReactNode;
}

/** Gives a token its colours outside the ring. */
export function MessageSample({ term, shape, status, children }: MessageSampleProps): ReactNode {
  return (
    <g
      className={styles.flight}
      pointerEvents="none"
      style={termStyle(term)}
      data-shape={shape}
      data-status={status}
      data-crossed={status === 'lost'}
    >
      {children}
    </g>
  );
}
