/** One message of an inbox. Its line opens what it says, what can be done to it, and what would happen if it were delivered now. */

import { useState } from 'react';
import type { Flight, MessageId } from '#sim';
import { namedType } from '#view/frame';
import { messageSentence } from '#view/network';
import { perform } from '../../actions/perform.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useFrame, useSession, useSessionState, useText } from '../../session-context.tsx';
import { WhatIf } from '../../stage/menus/what-if.tsx';
import { useCanGive, useIsForbidden } from '../../state/commands/allowed-commands.ts';
import { KindChip } from '../inspector/kind-chip.tsx';
import styles from './inbox-panel.module.css';

/** A person's delay: about one more latency. Microseconds. */
const DELAY = 10_000;

interface InboxItemProps {
  readonly flight: Flight;
  /** What would happen is shown. */
  readonly asked: boolean;
  readonly onAsk: (message: MessageId) => void;
}

export function InboxItem({ flight, asked, onAsk }: InboxItemProps) {
  const session = useSession();
  const text = useText();
  const { screen, network } = text;
  const { inbox: words } = network;
  const now = useFrame().time;
  const selected = useSessionState(({ selection }) => selection?.type === 'message' && selection.message === flight.id);
  const [isOpen, setOpen] = useState(false);
  const { id, message, status } = flight;
  const toggle = (): void => {
    setOpen(!isOpen);
    if (!isOpen) session.select({ type: 'message', message: id });
  };
  const state =
    status === 'flying' ? words.due(screen.millis(Math.max(0, flight.due - now))) : words[status === 'held' ? 'held' : 'waiting'];
  return (
    <li className={styles.item} data-status={status} data-selected={selected}>
      <button type="button" className={styles.what} aria-expanded={isOpen} onClick={toggle}>
        <KindChip message={message} />
        <span className={styles.from}>{words.from(message.from)}</span>
        {flight.copyOf !== 0 && <span className={styles.from}>{words.copy}</span>}
        <span className={styles.due}>{state}</span>
        <Icon name={isOpen ? 'down' : 'right'} size={14} />
      </button>
      {isOpen && (
        <>
          <p className={styles.says}>{messageSentence(message, text)}</p>
          <Acts flight={flight} asked={asked} onAsk={onAsk} />
          {asked && <WhatIf flight={flight} onClose={() => onAsk(0)} />}
        </>
      )}
    </li>
  );
}

function Acts({ flight, asked, onAsk }: InboxItemProps) {
  const session = useSession();
  const { network, messageName } = useText();
  const { inbox: words, whatIf } = network;
  const { id, message, status } = flight;
  const canGive = useCanGive();
  const isForbidden = useIsForbidden();
  const waiting = status === 'waiting';
  const act = (word: string, command: Parameters<typeof session.act>[0], disabled = false) =>
    !isForbidden(command) && (
      <Button
        disabled={disabled || !canGive(command)}
        aria-label={words.actOn(word, messageName(namedType(message)), message.from, message.to)}
        onClick={() => void perform(session, command)}
      >
        {word}
      </Button>
    );
  return (
    <div className={styles.acts}>
      {act(words.deliver, { type: 'deliver', message: id }, waiting)}
      {status === 'held' ? act(words.release, { type: 'release', message: id }) : act(words.hold, { type: 'hold', message: id }, waiting)}
      {act(words.drop, { type: 'drop', message: id })}
      {act(words.duplicate, { type: 'duplicate', message: id })}
      {act(words.delay, { type: 'delay', message: id, micros: DELAY }, waiting)}
      <Button
        aria-expanded={asked}
        aria-label={words.actOn(whatIf.ask, messageName(namedType(message)), message.from, message.to)}
        onClick={() => onAsk(asked ? 0 : id)}
      >
        {whatIf.ask}
      </Button>
    </div>
  );
}
