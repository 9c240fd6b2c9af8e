/** The amber arrow of the message that has caused the step, and the names of messages. */
import type { ReactNode } from 'react';
import { type StoreApi, useStore } from 'zustand';
import type { CauseArrow, PlacedName } from '#view/stage';
import { termStyle } from '../node/term-style.ts';
import styles from './cause-mark.module.css';

interface CauseMarkProps {
  readonly arrow: Pick<CauseArrow, 'shaft' | 'head' | 'thickness'>;
  /** The sender and the receiver, such as `2-3`. */
  readonly nodes?: string;
  /** Shows the message's fields. */
  readonly onSelect?: () => void;
}

export function CauseMark({ arrow: { shaft, head, thickness }, nodes, onSelect }: CauseMarkProps): ReactNode {
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard reaches the message through Events.
    <g className={styles.cause} data-cause-arrow={nodes} onClick={onSelect}>
      <path className={styles.shaft} d={shaft} strokeWidth={thickness} />
      <path d={head} />
      <path className={styles.target} d={shaft} />
    </g>
  );
}

interface MessageNamesProps {
  readonly store: StoreApi<readonly PlacedName[]>;
  /** Undefined unless a message has caused the step. */
  readonly onSelectCause: (() => void) | undefined;
}

/** The animation loop places the names. They have a store of their own, so that the messages do not render again for them. */
export function MessageNames({ store, onSelectCause }: MessageNamesProps): ReactNode {
  return (
    <g className={styles.names} data-part="message-names">
      {useStore(store).map(({ key, text, x, y, width, height, fontSize, term }) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard reaches the message through Events.
        <g
          key={key}
          onClick={term === undefined ? onSelectCause : undefined}
          data-names={term === undefined ? 'cause' : 'sent'}
          style={term === undefined ? undefined : termStyle(term)}
        >
          {term === undefined && <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={4} />}
          <text x={x} y={y} dy="0.36em" fontSize={fontSize}>
            {text}
          </text>
        </g>
      ))}
    </g>
  );
}
