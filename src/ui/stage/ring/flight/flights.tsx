/** The messages in flight as buttons, with their trails. */

import { type ReactNode, useMemo, useState } from 'react';
import { isMoving } from '#session';
import type { Flight, Frame } from '#sim';
import type { Area, CauseArrow, Space, StageLayout } from '#view/stage';
import { CANVAS_ABOVE, departedFlights, flightQueues, flightTrip, isWaiting, pipelineOf, queuePlace, wallLabels } from '#view/stage';
import { useSession, useSessionState, useText } from '../../../session-context.tsx';
import { useFocus, useIsAsking } from '../../../state/stage-scene.ts';
import { arrival } from '../../../state/steps/arrival.ts';
import { useHighlight } from '../../../state/steps/highlight.ts';
import { useIsTimeRunning } from '../../../state/steps/step.ts';
import { CauseMark, MessageNames } from './cause-mark.tsx';
import { useCauses } from './causes.ts';
import { canChooseMessage, type SelectMessage } from './choose-message.ts';
import { FlightMark, Trail } from './flight-mark.tsx';
import { degreesOf } from './flight-shape.ts';
import { MessageCount } from './message-count.tsx';
import { useSelectCause, useStepCause } from './step-cause.ts';
import { useContents } from './use-content.ts';
import { useTraffic } from './use-traffic.ts';
import { tabStopAmong } from './walk-messages.ts';

interface FlightsProps {
  readonly frame: Frame;
  /** False if the messages are drawn on a canvas. */
  readonly withMessages: boolean;
  readonly layout: StageLayout;
  readonly arrow: CauseArrow | undefined;
  /** Everything that messages must keep clear of. */
  readonly space: Space;
  /** The place that is reserved for the count of the messages without room, while messages can wait. */
  readonly counter: Area | undefined;
  readonly onSelect: SelectMessage;
  /** The nodes and labels, which lie above the trails and under the messages. */
  readonly children: ReactNode;
}

const showsAll = (): boolean => true;

export function Flights({ frame, withMessages, layout, arrow, space, counter, onSelect, children }: FlightsProps): ReactNode {
  const session = useSession();
  const text = useText();
  const selected = useSessionState(({ selection }) => (selection?.type === 'message' ? selection.message : 0));
  const playing = useSessionState(isMoving);
  const isStill = !useIsTimeRunning();
  const lit = useHighlight();
  const causeOf = useCauses(lit.frame);
  const queues = useMemo(() => flightQueues(withMessages ? frame.flights : []), [withMessages, frame.flights]);
  const { contentOf, hasLabel, isRoutine, isOfScene } = useContents(frame);
  const isAsking = useIsAsking();
  const showsMessage = useFocus()?.showsMessage ?? showsAll;
  const flights = withMessages ? frame.flights.filter((flight) => showsMessage(flight) || flight.id === selected) : [];
  const departed = useDeparted(frame, flights, withMessages);
  const messages = [...flights, ...departed].map((flight, i) => {
    const hasArrived = i >= flights.length;
    return { flight, hasArrived, content: contentOf(flight), isOwn: hasLabel(flight), isSelected: flight.id === selected && !hasArrived };
  });
  // The messages that leave take no room from those that stay.
  const staying = wallLabels(layout, messages.slice(0, flights.length), text);
  const leaving = wallLabels(layout, messages.slice(flights.length), text);
  const trips = messages.map(({ flight, ...options }) => {
    const { hasArrived } = options;
    const wallLabel = (hasArrived ? leaving : staying).get(flight.id);
    const hidesVerdict = isAsking && !options.isOwn;
    const trip = flightTrip(layout, flight, { ...options, hidesVerdict, wallLabel, pipeline: pipelineOf(layout, flight, session.setup()) });
    const recedes = isStill && trip.isFaint && !hasArrived && !isOfScene(flight);
    return { ...trip, isHeartbeat: trip.isFaint && isRoutine(flight), recedes, hasArrived, flight };
  });
  const { cause } = useStepCause();
  const selectCause = useSelectCause();
  const causeMark = cause && arrow && (
    <CauseMark arrow={arrow} nodes={`${cause.message.from}-${cause.message.to}`} onSelect={selectCause} />
  );
  const { register, overflow, names } = useTraffic(space, trips, counter, arrow?.line);
  const sharing = trips.flatMap(({ flight, drawnBy }) => (drawnBy === selected ? flight.id : []));
  const nextSharing = sharing.find((id) => id > selected) ?? sharing[0] ?? selected;
  const [focused, setFocused] = useState(0);
  const tabStop = playing ? undefined : tabStopAmong(trips, [focused, selected]);
  return (
    <>
      <g data-part="trails">
        {trips.map(({ key, flight, isFaint }) => (
          <Trail key={key} tripKey={key} isFaint={isFaint || (isRoutine(flight) && !isWaiting(flight))} {...{ flight, register }} />
        ))}
        {layout.rows === undefined && causeMark}
      </g>
      {children}
      {/* In rows, the receiver's halo would cover the arrowhead. */}
      {layout.rows !== undefined && causeMark}
      <MessageNames store={names} />
      <g>
        {trips.map(({ key, flight, line, cards, arrowhead, token, isFaint, recedes, isSelected, hasArrived, drawnBy }) => (
          <FlightMark
            key={key}
            tripKey={key}
            {...{ flight, token, isFaint, recedes, drawnBy, register, onSelect }}
            {...cards}
            {...queuePlace(queues, flight.id)}
            degrees={degreesOf(line)}
            arrowhead={arrowhead}
            selected={isSelected}
            selects={isSelected ? nextSharing : flight.id}
            lit={!hasArrived && lit.messages.has(flight.id)}
            cause={hasArrived ? 'none' : causeOf(flight.sentIn)}
            canDrop={!playing && canChooseMessage(session, 'drop', flight.id)}
            arrived={hasArrived}
            isReachable={!playing}
            isTabStop={!hasArrived && flight.id === tabStop}
            onFocus={setFocused}
          />
        ))}
      </g>
      {overflow && <MessageCount {...overflow} />}
    </>
  );
}

/** Returns the messages that are not in flight at the frame, but are drawn while they move to their receivers. */
function useDeparted(frame: Frame, drawn: readonly Flight[], isWanted: boolean): readonly Flight[] {
  const session = useSession();
  const playing = useSessionState(isMoving);
  const before = useSessionState(({ steppedFrom }) => (steppedFrom === null ? undefined : session.frame(steppedFrom)));
  const { flight: arriving } = arrival.useValue();
  const isStoryScene = useFocus()?.kind === 'scene';
  if (!isWanted) return [];
  // A step can skip the event that sent its message.
  if (arriving !== undefined) return drawn.some(({ id }) => id === arriving.id) ? [] : [arriving];
  return playing || (before && !isStoryScene) ? departedFlights(frame, before).slice(-CANVAS_ABOVE) : [];
}
