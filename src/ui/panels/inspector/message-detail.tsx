/** One message: its fields, and while it is in flight, what the user can do to it. */

import type { ReactNode } from 'react';
import type { Entry } from '#raft';
import type { Flight, Frame, FrameNumber } from '#sim';
import { type MessageField, messageFields } from '#view/inspector';
import { entryLabel } from '#view/log';
import { CommandButton } from '../../actions/buttons.tsx';
import { DELAY_MICROS } from '../../actions/network-actions.ts';
import { useSetup, useText } from '../../session-context.tsx';
import { EntryCellView } from '../../stage/log/entry-cell.tsx';
import { AskWhatIf } from '../../stage/menus/ask-what-if.tsx';
import { useMessageNaming } from '../../state/language/message-naming.ts';
import { useMoreDetail } from '../../state/layout.ts';
import { useStep } from '../../state/steps/step.ts';
import { Fact } from './cluster-panel.tsx';
import { KindChip } from './kind-chip.tsx';
import styles from './panels.module.css';

interface MessageDetailProps {
  readonly flight: Flight;
  readonly frame: Frame;
  /** Given if the message has already arrived. */
  readonly deliveredIn?: FrameNumber;
}

export function MessageDetail({ flight, frame, deliveredIn }: MessageDetailProps) {
  const { screen, network } = useText();
  const words = screen.details;
  const fields = network.message;
  const { message } = flight;
  const naming = useMessageNaming();
  const isEtcd = useSetup().algorithm === undefined;
  const showsRaw = useMoreDetail() && isEtcd;
  const isInFlight = deliveredIn === undefined;
  return (
    <>
      <h3 className={styles.title}>
        <KindChip message={message} />
        {words.direction(message.from, message.to)}
      </h3>
      <Fields fields={messageFields(message, naming, isEtcd)} />
      {isInFlight && <MessageActions flight={flight} />}
      {isInFlight && <AskWhatIf flight={flight} />}
      <dl className={styles.facts}>
        <Fact name={fields.sent}>{fields.at(screen.millis(flight.sentAt), flight.sentIn)}</Fact>
        {!isInFlight && <Fact name={fields.delivered}>{fields.inStep(deliveredIn)}</Fact>}
        {isInFlight && flight.status === 'flying' && (
          <Fact name={fields.due}>{fields.inTime(screen.millis(Math.max(0, flight.due - frame.time)))}</Fact>
        )}
        {isInFlight && flight.status !== 'flying' && (
          <Fact name={fields.status}>{flight.lostBy === undefined ? screen.status[flight.status] : words.lostBy[flight.lostBy]}</Fact>
        )}
      </dl>
      {showsRaw && (
        <>
          <h4 className={styles.subtitle}>{fields.raw}</h4>
          <Fields fields={messageFields(message, 'raw', isEtcd)} />
        </>
      )}
    </>
  );
}

function Fields({ fields }: { readonly fields: readonly MessageField[] }): ReactNode {
  return (
    <dl className={`${styles.facts} ${styles.fields}`} translate="no">
      {fields.map(([name, value]) => (
        <Fact key={name} name={name}>
          {typeof value === 'object' ? <Entries entries={value} /> : `${value}`}
        </Fact>
      ))}
    </dl>
  );
}

/** The most entries that are drawn, and the most letters of each command. */
const ENTRIES_SHOWN = 24;
const LETTERS = 12;

function Entries({ entries }: { readonly entries: readonly Entry[] }): ReactNode {
  const text = useText();
  const { history } = useStep();
  const { message: words } = text.network;
  if (entries.length === 0) return words.noEntries;
  return (
    <>
      <ol className={styles.entries}>
        {entries.slice(0, ENTRIES_SHOWN).map((entry, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the entries of a proposal have no index yet.
          <li key={position} title={text.screen.details.entryId(entry.index, entry.term)}>
            <EntryCellView form="block" cell={{ term: entry.term, label: entryLabel(text, entry, history, LETTERS), state: 'stored' }} />
          </li>
        ))}
      </ol>
      {entries.length > ENTRIES_SHOWN && words.moreEntries(entries.length - ENTRIES_SHOWN)}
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
      <CommandButton disabled={gone} command={{ type: 'delay', message, micros: DELAY_MICROS }}>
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
