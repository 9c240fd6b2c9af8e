/** The cross at the corner of a waiting message, which drops it. The keyboard uses the message's menu or D. */
import type { CSSProperties, ReactNode } from 'react';
import type { MessageId } from '#sim';
import type { MessageCards, Size } from '#view/stage';
import { useSession } from '../../../session-context.tsx';
import { chooseMessage } from './choose-message.ts';
import styles from './drop-cross.module.css';

const cornerOf = (size: Size | undefined): string | undefined => size && `${size.width / 2 + 2}px ${-size.height / 2 - 2}px`;

interface DropCrossProps {
  readonly id: MessageId;
  readonly cards: MessageCards;
  readonly token: Size;
}

export function DropCross({ id, cards, token }: DropCrossProps): ReactNode {
  const session = useSession();
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a button cannot hold another one.
    <g
      className={styles.cross}
      style={{ '--token-corner': cornerOf(token), '--card-corner': cornerOf(cards.addressed) } as CSSProperties}
      data-drops={id}
      data-paper="no"
      onClick={(event) => {
        event.stopPropagation();
        // After the first click of two, another message may have moved under the pointer.
        if (event.detail <= 1) chooseMessage(session, 'drop', id);
      }}
    >
      <circle r={8} />
      <path d="M-3-3 3 3M3-3-3 3" />
    </g>
  );
}
