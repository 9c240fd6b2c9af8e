/** A packet on its way: the messages in it, of whichever regions, and what a person may do to all of them at once. */

import type { Command, Flight } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { giveCommand } from '#ui/kit/run.ts';
import { useSession, useSessionState, useText } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import type { Bundle } from '../view/index.ts';
import styles from './regions.module.css';

/** As long as for one message. */
const DELAY = 10_000;

interface PacketProps {
  readonly bundle: Bundle;
  readonly isOpen: boolean;
  readonly onOpen: () => void;
}

export function Packet({ bundle, isOpen, onOpen }: PacketProps) {
  const session = useSession();
  const { regions: words, messageName } = useWords(REGIONS_WORDS);
  const shown = useSessionState(({ region }) => region);
  return (
    <span className={styles.packet} data-open={isOpen}>
      {bundle.messages.map(({ region, flight }) => (
        <button
          key={`${region} ${flight.id}`}
          type="button"
          data-shown={region === shown}
          data-status={flight.status}
          title={`${words.region(region)}: ${messageName(flight.message.type)}`}
          aria-label={`${words.region(region)}: ${messageName(flight.message.type)}`}
          onClick={() => {
            onOpen();
            session.freeze();
            session.chooseRegion(region);
            session.select({ type: 'message', message: flight.id });
          }}
        >
          {words.short(region)}
        </button>
      ))}
    </span>
  );
}

export function PacketActs({ bundle: { messages } }: { readonly bundle: Bundle }) {
  const session = useSession();
  const { act } = useText().screen;
  const { regions: words } = useWords(REGIONS_WORDS);
  const there = messages.filter(({ flight: { status } }) => status === 'flying' || status === 'held');
  const held = there.filter(({ flight }) => flight.status === 'held');
  const isHeld = held.length > 0;
  const doToAll = (command: (flight: Flight) => Command, all = there) => {
    const [first, ...others] = all.map(({ region, flight }) => ({ ...command(flight), region }));
    if (first !== undefined) void giveCommand(session, first, ...others);
  };
  return (
    <fieldset className={styles.packetActs} disabled={there.length === 0}>
      <legend>{words.packet(messages.length)}</legend>
      <Button onClick={() => doToAll(({ id }) => ({ type: 'drop', message: id }))}>{act.drop}</Button>
      <Button
        onClick={() =>
          isHeld ? doToAll(({ id }) => ({ type: 'release', message: id }), held) : doToAll(({ id }) => ({ type: 'hold', message: id }))
        }
      >
        {isHeld ? act.release : act.hold}
      </Button>
      <Button onClick={() => doToAll(({ id }) => ({ type: 'delay', message: id, micros: DELAY }))}>{act.delay}</Button>
    </fieldset>
  );
}
