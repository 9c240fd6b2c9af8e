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

/** The animation loop places the names. They have a store of their own, so that the messages do not render again for them. */
export function MessageNames({ store }: { readonly store: StoreApi<readonly PlacedName[]> }): ReactNode {
  return (
    <g className={styles.names} data-part="message-names">
      {useStore(store).map(({ key, text, x, y, fontSize, term }) => (
        <g key={key} data-names="sent" style={termStyle(term)}>
          <text x={x} y={y} dy="0.36em" fontSize={fontSize}>
            {text}
          </text>
        </g>
      ))}
    </g>
  );
}
