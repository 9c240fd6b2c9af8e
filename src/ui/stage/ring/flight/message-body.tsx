/** The two forms of a message: a card with its name and payload, and a small sign. The legend draws the same. */
import { memo, type ReactNode } from 'react';
import { type MessageKind, type MessageShape, termLook } from '#view/frame';
import { termText } from '#view/log';
import { arrowheadOffset, CARD, type MessageCard, type MessageContent, type Point, type Trip } from '#view/stage';
import { rectPath } from '../overlay/paint.ts';
import styles from './flight-mark.module.css';
import { arrowheadTransform } from './flight-shape.ts';

interface BodyProps {
  readonly shape: MessageShape;
  /** The direction of travel, clockwise from the right. */
  readonly degrees: number;
  readonly isLost: boolean;
}

export type Arrowhead = ReturnType<Trip['arrowhead']>;

interface CardProps extends BodyProps {
  readonly card: MessageCard;
  readonly arrowhead?: Arrowhead;
}

export const Card = memo(function Card({ card, shape, degrees, isLost, arrowhead = 'receiver' }: CardProps): ReactNode {
  const { width, height, lines, cells } = card;
  const radians = ((arrowhead === 'receiver' ? degrees : arrowhead === 'none' ? 180 : arrowhead) * Math.PI) / 180;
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

/** An entry as the logs draw it: its term above its command, in the colour of the term. */
export function Cell({ term, values, text, x, y, width }: MessageCard['cells'][number] & { readonly y: number }): ReactNode {
  if (term === undefined)
    return (
      <text className={styles.glyph} x={x} y={y} dy="0.36em">
        {text}
      </text>
    );
  return (
    <>
      <path
        className={styles.cell}
        data-snapshot={values !== undefined}
        d={rectPath(x - width / 2, y - CARD.cell / 2, width, CARD.cell, 3)}
        style={{ color: `var(--term-${termLook(term).slot})` }}
      />
      <text className={styles.cellText} data-snapshot={values !== undefined} x={x} y={text === '' ? y : y - CARD.line / 2} dy="0.36em">
        {values ?? termText(term, text)}
      </text>
      <text className={styles.cellText} data-snapshot={values !== undefined} x={x} y={y + CARD.line / 2} dy="0.36em">
        {text}
      </text>
    </>
  );
}

/** Marks a lost message. On a card it replaces the arrowhead, so the words stay readable. */
function Cross({ x, y }: Point): ReactNode {
  return <path className={styles.cross} data-cross d={`M${(x - 5).toFixed(1)} ${(y - 5).toFixed(1)}l10 10m0-10-10 10`} />;
}

const SIGNS = {
  arrow: 'M-6-4.5 6.5 0-6 4.5-4 0Z',
  payload: 'M-6-5H2L7 0 2 5H-6Z',
  heartbeat: 'M0-3.5 6 0 0 3.5A3.9 3.9 0 1 1 0-3.5Z',
} as const;

/** An arrowhead in the direction of travel. Its back is square if it carries entries or a snapshot, and round for a heartbeat. */
export function Sign({ shape, carries, degrees, isLost }: BodyProps & Pick<MessageContent, 'carries'>): ReactNode {
  const d = SIGNS[carries === 'heartbeat' ? carries : carries === 'entries' || shape === 'box' ? 'payload' : 'arrow'];
  return (
    <>
      <path className={styles.body} d={d} transform={`rotate(${degrees.toFixed(1)})`} />
      {isLost && <Cross x={0} y={0} />}
    </>
  );
}

interface MessageSampleProps {
  readonly kind: MessageKind;
  readonly shape: MessageShape;
  readonly status: string;
  readonly isRejection: boolean;
  readonly children: ReactNode;
}

/** Gives a card or a sign its colours outside the ring. */
export function MessageSample({ kind, shape, status, isRejection, children }: MessageSampleProps): ReactNode {
  return (
    <g
      className={styles.flight}
      pointerEvents="none"
      data-kind={kind}
      data-shape={shape}
      data-status={status}
      data-reject={isRejection}
      data-crossed={status === 'lost'}
    >
      {children}
    </g>
  );
}
