/** The two looks of a message: a pill with its label, and a small sign. The legend draws the same. */
import type { ReactNode } from 'react';
import type { MessageKind, MessageShape } from '#view/frame';
import { PILL_HEIGHT, pillWidth } from '#view/stage';
import styles from './flight-mark.module.css';
import { pill } from './flight-shape.ts';

interface PillProps {
  readonly words: string;
  readonly shape: MessageShape;
  /** It travels to the left. */
  readonly isBackwards?: boolean;
}

export function Pill({ words, shape, isBackwards = false }: PillProps) {
  return (
    <>
      <path className={styles.body} d={pill(pillWidth(words), PILL_HEIGHT, shape)} transform={isBackwards ? 'scale(-1 1)' : undefined} />
      <text className={styles.glyph} dy="0.36em">
        {words}
      </text>
    </>
  );
}

const SIGNS = {
  request: 'M-5.5-5.5 6.5 0-5.5 5.5-3 0Z',
  reply: 'M-4.5-4.5 5.5 0-4.5 4.5Z',
  box: 'M-5-5H5V5H-5Z',
  heartbeat: 'M-2.5-4A2.5 2.5 0 0 1 2.5-4V4A2.5 2.5 0 0 1-2.5 4Z',
} as const;

interface SignProps {
  readonly shape: MessageShape;
  readonly isHeartbeat?: boolean;
  /** Its direction, clockwise from the right. */
  readonly degrees?: number;
}

/** An arrowhead in the direction of travel, or a capsule across it for a heartbeat. A reply is hollow. */
export function Sign({ shape, isHeartbeat = false, degrees = 0 }: SignProps) {
  return (
    <path
      className={styles.body}
      d={SIGNS[isHeartbeat ? 'heartbeat' : shape]}
      transform={`rotate(${degrees.toFixed(1)})`}
      data-sign="true"
      data-reply={shape === 'reply'}
    />
  );
}

interface MessageSampleProps {
  readonly kind: MessageKind;
  readonly x?: number;
  readonly children: ReactNode;
}

/** Gives a pill or a sign the colour of its kind outside the ring. */
export function MessageSample({ kind, x = 0, children }: MessageSampleProps) {
  return (
    <g className={styles.flight} transform={`translate(${x} 0)`} pointerEvents="none" data-kind={kind}>
      {children}
    </g>
  );
}
