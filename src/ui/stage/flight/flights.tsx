/** The messages in flight as buttons, with the one that has just arrived, and the client's requests and responses. */

import { useMemo } from 'react';
import type { Flight, Frame } from '#sim';
import { messageKind, messageLabel } from '#view/frame';
import type { Area, Size, Space, StageLayout, Wall } from '#view/stage';
import {
  arrivedFlight,
  clientDelay,
  clientLegs,
  clientTrip,
  delayOf,
  flightQueues,
  flightTrip,
  PILL_HEIGHT,
  pillWidth,
  queuePlace,
} from '#view/stage';
import { useFirstPageText, useSessionState, useSetup } from '../../session-context.tsx';
import { useHeartbeats } from '../../state/heartbeats.ts';
import { useHighlight } from '../../state/highlight.ts';
import { useCauses } from './causes.ts';
import { CallMark, callWords } from './client-layer.tsx';
import { FlightMark, MARK_ROOM } from './flight-mark.tsx';
import { useTraffic } from './use-traffic.ts';

interface FlightsProps {
  readonly frame: Frame;
  /** False if the messages between nodes are drawn on a canvas. */
  readonly withMessages: boolean;
  readonly walls: readonly Wall[];
  readonly layout: StageLayout;
  /** Everything that messages must keep clear of. */
  readonly space: Space;
  /** The client's plate. */
  readonly client: Area | undefined;
  readonly onSelect: (id: number) => void;
}

function labelSize(words: string | undefined, hasMarks: boolean = false): Size | undefined {
  return words === undefined ? undefined : { width: pillWidth(words), height: PILL_HEIGHT + (hasMarks ? 2 * MARK_ROOM : 0) };
}

export function Flights({ frame, withMessages, walls, layout, space, client, onSelect }: FlightsProps) {
  const text = useFirstPageText();
  const selected = useSessionState(({ selection }) => (selection?.type === 'message' ? selection.message : 0));
  const playing = useSessionState((state) => state.playing);
  const lit = useHighlight();
  const causeOf = useCauses(lit.frame);
  const delay = clientDelay(useSetup());
  const queues = useMemo(() => flightQueues(withMessages ? frame.flights : []), [withMessages, frame.flights]);
  const wordsOf = useWordsOf(layout);
  const arrived = arrivedFlight(frame);
  const messages = (withMessages ? [...frame.flights, ...(arrived ? [arrived] : [])] : []).map((flight) => {
    const hasArrived = flight === arrived;
    const isSelected = flight.id === selected && !hasArrived;
    const queue = queuePlace(queues, flight.id);
    const words = wordsOf(flight, isSelected);
    const label = labelSize(words, queue.overtakes || flight.status === 'lost' || flight.status === 'held');
    const trip = flightTrip(layout, flight, { walls, label, isSelected, hasArrived, delay: delayOf(flight, frame.calls, delay) });
    return { ...trip, isHeartbeat: words === undefined && messageKind(flight.message.type) === 'heartbeat', flight, queue, words };
  });
  const calls = clientLegs(frame, delay).flatMap((leg) => {
    const words = layout.isInset ? undefined : callWords(text, leg);
    return client ? [{ ...clientTrip(layout, client, leg, labelSize(words)), isHeartbeat: false, leg, words }] : [];
  });
  const register = useTraffic(space, [...calls, ...messages]);
  return (
    <g>
      {calls.map(({ key, leg, words, curve }) => (
        <CallMark key={key} tripKey={key} leg={leg} words={words} curve={curve} register={register} />
      ))}
      {messages.map(({ key, flight, queue, words, isSelected }) => (
        <FlightMark
          key={key}
          tripKey={key}
          flight={flight}
          words={words}
          layout={layout}
          {...queue}
          selected={isSelected}
          lit={flight !== arrived && lit.messages.has(flight.id)}
          cause={flight === arrived ? 'none' : causeOf(flight.sentIn)}
          arrived={flight === arrived}
          sentNow={!playing && flight.sentIn === frame.number}
          register={register}
          onSelect={onSelect}
        />
      ))}
    </g>
  );
}

/** Returns a message's label; undefined if it is always a sign, as in the inset and for heartbeats. */
function useWordsOf({ isInset }: StageLayout): (flight: Flight, isSelected: boolean) => string | undefined {
  const text = useFirstPageText();
  const [heartbeats] = useHeartbeats();
  return ({ message }, isSelected) =>
    isInset || (!isSelected && !heartbeats && messageKind(message.type) === 'heartbeat') ? undefined : messageLabel(message, text);
}
