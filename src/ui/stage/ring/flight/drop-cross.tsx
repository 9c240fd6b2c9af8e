/** The cross at the corner of a waiting message, which drops it. The keyboard uses the message's menu or D. */
import type { ReactNode } from 'react';
import type { MessageId } from '#sim';
import type { MessageCards, Size } from '#view/stage';
import { useSession } from '../../../session-context.tsx';
import { chooseMessage } from './choose-message.ts';
import styles from './drop-cross.module.css';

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
      data-drops={id}
      data-paper="no"
      onClick={(event) => {
        event.stopPropagation();
        // After the first click of two, another message may have moved under the pointer.
        if (event.detail <= 1) chooseMessage(session, 'drop', id);
      }}
    >
      <Cross className={styles.ofToken} of={token} />
      <Cross className={styles.ofCard} of={cards.addressed ?? token} />
    </g>
  );
}

function Cross({ className, of }: { readonly className: string | undefined; readonly of: Size }): ReactNode {
  return (
    <g className={className} transform={`translate(${of.width / 2 + 2} ${-of.height / 2 - 2})`}>
      <circle r={8} />
      <path d="M-3-3 3 3M3-3-3 3" />
    </g>
  );
}
