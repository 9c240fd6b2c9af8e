/** The type of a message, on the colour of its kind. */
import type { MessageType } from '#raft';
import { messageKind } from '#view/frame';
import { useText } from '../../session-context.tsx';
import styles from './kind-chip.module.css';

export function KindChip({ type }: { readonly type: MessageType }) {
  const { messageName } = useText();
  return (
    <span className={styles.chip} data-kind={messageKind(type)}>
      {messageName(type)}
    </span>
  );
}
