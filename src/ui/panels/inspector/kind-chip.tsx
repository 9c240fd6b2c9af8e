/** The type of a message, on the colour of its term. */
import type { ReactNode } from 'react';
import type { Message } from '#raft';
import { namedType } from '#view/frame';
import { useText } from '../../session-context.tsx';
import { termStyle } from '../../stage/ring/node/term-style.ts';
import styles from './kind-chip.module.css';

export function KindChip({ message }: { readonly message: Message }): ReactNode {
  const { messageName } = useText();
  return (
    <span className={styles.chip} style={termStyle(message.term)}>
      {messageName(namedType(message))}
    </span>
  );
}
