/** One message in flight: its fields, and what a person may do to it. */

import type { Flight, Frame } from '#sim';
import { CommandButton } from '../actions/buttons.tsx';
import { AskWhatIf } from '../network/ask-what-if.tsx';
import { useText } from '../session-context.tsx';
import { KindChip } from '../text/kind-chip.tsx';
import { TermChip } from '../text/term-chip.tsx';
import { Fact } from './cluster-panel.tsx';
import styles from './panels.module.css';

/** A person's delay: about one more latency. */
const DELAY = 10_000;

interface MessageDetailProps {
  readonly flight: Flight;
  readonly frame: Frame;
}

export function MessageDetail({ flight, frame }: MessageDetailProps) {
  const { screen, network } = useText();
  const words = screen.details;
  const fields = network.message;
  const { message } = flight;
  const last = message.entries.at(-1);
  return (
    <>
      <h3 className={styles.title}>
        <KindChip type={message.type} />
        {words.direction(message.from, message.to)}
      </h3>
      <MessageActions flight={flight} />
      <AskWhatIf flight={flight} />
      <dl className={styles.facts}>
        <Fact name={fields.term}>{message.term === 0 ? message.term : <TermChip term={message.term} />}</Fact>
        {(message.index > 0 || message.logTerm > 0) && (
          <Fact name={fields.index}>{message.logTerm > 0 ? words.entryId(message.index, message.logTerm) : message.index}</Fact>
        )}
        {last !== undefined && (
          <Fact name={fields.entries}>{message.entries.length === 1 ? last.index : `${message.entries[0]?.index}–${last.index}`}</Fact>
        )}
        {(message.type === 'MsgApp' || message.commit > 0) && <Fact name={fields.commit}>{message.commit}</Fact>}
        {message.reject && <Fact name={fields.reject}>{screen.yes}</Fact>}
        {message.reject && message.rejectHint > 0 && <Fact name={fields.hint}>{message.rejectHint}</Fact>}
        {message.snapshot !== undefined && (
          <Fact name={fields.snapshot}>{words.entryId(message.snapshot.metadata.index, message.snapshot.metadata.term)}</Fact>
        )}
        <Fact name={fields.sent}>{fields.at(screen.millis(flight.sentAt), flight.sentIn)}</Fact>
        {flight.status === 'flying' && <Fact name={fields.due}>{fields.inTime(screen.millis(Math.max(0, flight.due - frame.time)))}</Fact>}
        {flight.status !== 'flying' && (
          <Fact name={fields.status}>{flight.lostBy === undefined ? screen.status[flight.status] : words.lostBy[flight.lostBy]}</Fact>
        )}
      </dl>
    </>
  );
}

function MessageActions({ flight }: { readonly flight: Flight }) {
  const { act } = useText().screen;
  const message = flight.id;
  const held = flight.status === 'held';
  const gone = flight.status === 'lost';
  return (
    <div className={styles.actions}>
      <CommandButton disabled={gone} command={{ type: 'drop', message }}>
        {act.drop}
      </CommandButton>
      <CommandButton disabled={gone || flight.status === 'waiting'} command={{ type: held ? 'release' : 'hold', message }}>
        {held ? act.release : act.hold}
      </CommandButton>
      <CommandButton disabled={gone} command={{ type: 'delay', message, micros: DELAY }}>
        {act.delay}
      </CommandButton>
      <CommandButton disabled={gone} command={{ type: 'duplicate', message }}>
        {act.duplicate}
      </CommandButton>
      <CommandButton disabled={gone} command={{ type: 'deliver', message }}>
        {act.deliver}
      </CommandButton>
    </div>
  );
}
