/** The legend's rows for the messages in flight, as tokens or as dots. */

import type { ReactNode } from 'react';
import type { Flight } from '#sim';
import { messageKind, messageShape, namedType, termColour } from '#view/frame';
import { CANVAS_ABOVE, FOCUS_ABOVE, TOKEN, tokenOf } from '#view/stage';
import type { Catalogue } from '#view/text';
import { useText } from '../session-context.tsx';
import { LegendRow } from '../stage/legend-row.tsx';
import { dotShape } from '../stage/ring/flight/dot-sprite.ts';
import { MessageSample } from '../stage/ring/flight/message-body.tsx';
import { TokenShape } from '../stage/ring/flight/token.tsx';
import { useContents } from '../stage/ring/flight/use-content.ts';
import { useFocus, useIsAsking } from '../state/stage-scene.ts';
import { useShownFrame } from '../state/steps/shown-frame.ts';

type Words = readonly [name: string, means: string];

/** Returns one row for each kind of message in flight, and one for their colour. */
export function useMessageRows(isWanted: boolean): readonly ReactNode[] {
  const text = useText();
  const [frame] = useShownFrame();
  const { contentOf, hasLabel } = useContents(frame);
  const isAsking = useIsAsking();
  const showsMessage = useFocus()?.showsMessage;
  const flights = showsMessage === undefined ? frame.flights : frame.flights.filter(showsMessage);
  if (!isWanted || flights.length === 0) return [];
  const hasDots = frame.nodes.length > FOCUS_ABOVE || frame.flights.length > CANVAS_ABOVE;
  const rows = new Map<string, ReactNode>();
  const samples = [...flights.filter(hasLabel), ...flights].flatMap((flight) => samplesOf(flight, frame.manual !== undefined));
  for (const flight of samples) {
    const content = contentOf(flight);
    const [name, means] = hasDots ? dotWords(flight, text) : tokenWords(flight, content.carries, text);
    if (rows.has(means)) continue;
    const { message, status } = flight;
    const token = hasDots ? undefined : tokenOf(message, content, TOKEN.medium, isAsking);
    rows.set(
      means,
      <LegendRow key={means} name={name} means={means} size={token}>
        {token === undefined ? (
          <Dot flight={flight} />
        ) : (
          <MessageSample term={message.term} shape={messageShape(message.type)} status={status}>
            <TokenShape token={token} degrees={0} isLost={status === 'lost'} />
          </MessageSample>
        )}
      </LegendRow>,
    );
  }
  const { colour, colourMeans } = text.ring.legend;
  return [...rows.values(), <LegendRow key="colour" name={colour} means={colourMeans} />];
}

/** A message that waits needs a row for its kind, and one for its dashed outline. Manual mode holds every message, and draws no dashes. */
function samplesOf(flight: Flight, isManual: boolean): readonly Flight[] {
  if (flight.status === 'flying' || flight.status === 'lost') return [flight];
  const flying: Flight = { ...flight, status: 'flying' };
  return isManual ? [flying] : [flying, flight];
}

function tokenWords({ message, status }: Flight, carries: string | undefined, text: Catalogue): Words {
  const { layout, ring, screen, messageName } = text;
  if (status !== 'flying') return [screen.status[status], ring.legend.status[status]];
  if (messageShape(message.type) === 'reply') return [ring.legend.reply, ring.legend.replyMeans];
  // A lesson may hide the entries that a request carries.
  const hasPayload = carries === 'commit' || (message.type === 'MsgApp' && (carries === 'entries' || message.entries.length === 0));
  return [
    messageName(namedType(message)),
    hasPayload ? ring.legend[carries === 'entries' ? carries : 'commit'] : layout.legend.kind[messageKind(message.type)],
  ];
}

/** A dot shows neither its payload nor that it waits. */
function dotWords({ message, status }: Flight, { layout, ring, screen, messageName }: Catalogue): Words {
  if (status === 'lost') return [screen.status.lost, ring.legend.status.lost];
  if (messageShape(message.type) === 'reply') return [ring.legend.reply, ring.legend.replyDotMeans];
  return [messageName(namedType(message)), layout.legend.kind[messageKind(message.type)]];
}

function Dot({ flight: { message, status } }: { readonly flight: Flight }): ReactNode {
  const { d, fill = 'none', stroke, lineWidth } = dotShape(message.type, `var(--${termColour(message.term)})`, status === 'lost');
  return <path d={d} style={{ fill, stroke }} strokeWidth={lineWidth} />;
}
