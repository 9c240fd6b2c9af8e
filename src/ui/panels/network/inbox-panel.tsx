/** Be the network: for each node the messages on their way to it, each with what it says and what can be done to it. */

import { type ReactNode, useState } from 'react';
import type { MessageId } from '#sim';
import { namedType } from '#view/frame';
import type { Inbox } from '#view/network';
import { inboxes } from '#view/network';
import { CommandButton } from '../../actions/buttons.tsx';
import { TextButton } from '../../controls/button.tsx';
import { useFrame, useSession, useText } from '../../session-context.tsx';
import { openTab } from '../../tabs.ts';
import { InboxItem } from './inbox-item.tsx';
import styles from './inbox-panel.module.css';

export function InboxPanel() {
  const { inbox: words } = useText().network;
  const frame = useFrame();
  const boxes = inboxes(frame);
  const [asked, setAsked] = useState<MessageId>(0);
  return (
    <>
      {frame.flights.length === 0 && <p className={styles.hint}>{words.empty}</p>}
      {boxes.map((box) => (
        <NodeInbox key={box.node} box={box} asked={asked} onAsk={setAsked} />
      ))}
      <LostMessages flights={frame.flights.filter(({ status }) => status === 'lost')} />
    </>
  );
}

/** On the stage, lost messages can share a label or a count. Here, each opens its details. */
function LostMessages({ flights }: Pick<Inbox, 'flights'>): ReactNode {
  const session = useSession();
  const { network, screen, messageName } = useText();
  if (flights.length === 0) return null;
  const open = (message: MessageId): void => {
    session.freeze();
    session.select({ type: 'message', message });
    openTab('details');
  };
  return (
    <section className={styles.inbox}>
      <header className={styles.head}>
        <h2>{network.inbox.lost}</h2>
      </header>
      {flights.map(({ id, message }) => (
        <p key={id} className={styles.hint}>
          <TextButton onClick={() => open(id)}>
            {screen.stage.messageName(messageName(namedType(message)), message.from, message.to, '')}
          </TextButton>
        </p>
      ))}
    </section>
  );
}

/** Messages listed for a node; the rest is counted. */
const SHOWN = 20;

interface NodeInboxProps {
  readonly box: Inbox;
  readonly asked: MessageId;
  readonly onAsk: (message: MessageId) => void;
}

function NodeInbox({ box, asked, onAsk }: NodeInboxProps) {
  const { inbox: words } = useText().network;
  const { node, flights } = box;
  const first = flights[0];
  return (
    <section className={styles.inbox} aria-label={words.list(node)} data-empty={first === undefined}>
      <header className={styles.head}>
        <h2>{words.of(node, flights.length)}</h2>
        {first !== undefined && (
          <CommandButton label={words.nextOf(node)} disabled={first.status === 'waiting'} command={{ type: 'deliver', message: first.id }}>
            {words.next}
          </CommandButton>
        )}
      </header>
      {flights.length > 0 && (
        <ol>
          {flights.slice(0, SHOWN).map((flight) => (
            <InboxItem key={flight.id} flight={flight} asked={asked === flight.id} onAsk={onAsk} />
          ))}
        </ol>
      )}
      {flights.length > SHOWN && <p className={styles.hint}>{words.more(flights.length - SHOWN)}</p>}
    </section>
  );
}
