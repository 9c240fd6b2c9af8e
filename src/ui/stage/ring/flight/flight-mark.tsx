/** One message in flight, in each of its looks, and its trail. The animation loop chooses the look and moves both. */

import { memo, type ReactNode, useCallback } from 'react';
import type { Flight } from '#sim';
import { messageKind, messageLabel, messageShape, namedType } from '#view/frame';
import { CARD_LOOKS, type MessageCards, type QueuePlace, type Token } from '#view/stage';
import { flightTip, flightTitle } from '#view/tips';
import { useText } from '../../../session-context.tsx';
import { termStyle } from '../node/term-style.ts';
import type { SelectMessage } from './choose-message.ts';
import { DropCross } from './drop-cross.tsx';
import styles from './flight-mark.module.css';
import { type Arrowhead, Card } from './message-body.tsx';
import { TokenBacking, TokenShape } from './token.tsx';
import type { Register } from './use-traffic.ts';
import { walkMessages } from './walk-messages.ts';

/** Where a message stands to the event or message that is selected. */
export type Cause = 'past' | 'future' | 'none';

interface TrailProps {
  readonly tripKey: string;
  readonly flight: Flight;
  readonly isFaint: boolean;
  readonly register: Register;
}

export const Trail = memo(function Trail({ tripKey, flight: { message }, isFaint, register }: TrailProps): ReactNode {
  const connect = useCallback((element: SVGPathElement | null) => register(tripKey, 'trail', element), [register, tripKey]);
  const connectAhead = useCallback((element: SVGPathElement | null) => register(tripKey, 'ahead', element), [register, tripKey]);
  const style = termStyle(message.term);
  return (
    <>
      <path ref={connect} className={styles.trail} style={style} data-dimmed={isFaint} />
      <path ref={connectAhead} className={styles.ahead} style={style} data-dimmed={isFaint} />
    </>
  );
});

interface FlightMarkProps extends TrailProps, QueuePlace, MessageCards {
  readonly token: Token;
  readonly degrees: number;
  /** The message whose label stands for this one, if they share it. */
  readonly drawnBy: number | undefined;
  readonly arrowhead: Arrowhead;
  readonly selected: boolean;
  /** The message that a click selects. A shared label goes through its messages. */
  readonly selects: number;
  /** Time stands still, and neither the step nor its scene is about the message. */
  readonly recedes: boolean;
  readonly lit: boolean;
  readonly cause: Cause;
  /** It is no longer in flight, and is drawn only while it moves out of the picture. */
  readonly arrived: boolean;
  /** It waits in manual mode, and the user may drop it. */
  readonly canDrop: boolean;
  /** The run is paused, so the keyboard can reach the messages. Tab reaches one of them. */
  readonly isReachable: boolean;
  readonly isTabStop: boolean;
  readonly onFocus: (message: number) => void;
  readonly onSelect: SelectMessage;
}

/** The radius, in pixels, within which a click hits a token. */
const TARGET = { flying: 11, waiting: 14 };

export const FlightMark = memo(function FlightMark(props: FlightMarkProps): ReactNode {
  const { tripKey, flight, token, degrees, selected, selects, arrived, register, onSelect } = props;
  const { message, status } = flight;
  const text = useText();
  const select = ({ parentElement }: Element, isRepeated: boolean): void => {
    if (selects !== flight.id) parentElement?.querySelector<SVGElement>(`[data-message="${selects}"]`)?.focus({ preventScroll: true });
    onSelect(selects, isRepeated);
  };
  const body = { shape: messageShape(message.type), isLost: status === 'lost' };
  return (
    // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
    <g
      ref={useCallback((element: SVGGElement | null) => register(tripKey, 'element', element), [register, tripKey])}
      className={styles.flight}
      style={termStyle(message.term)}
      opacity="0"
      role="button"
      tabIndex={props.isTabStop ? 0 : -1}
      aria-label={useMessageName(flight, props)}
      aria-description={props.isReachable ? flightTip(flight, text).text : undefined}
      aria-pressed={selected}
      aria-hidden={arrived || undefined}
      data-kind={messageKind(message.type)}
      data-shape={body.shape}
      data-reject={message.reject}
      data-status={props.canDrop ? 'offered' : status}
      data-arrived={arrived}
      data-selected={selected}
      data-dimmed={props.isFaint}
      data-recedes={props.recedes}
      data-lit={props.lit}
      data-cause={props.cause}
      data-message={arrived ? undefined : flight.id}
      data-drawn-by={props.drawnBy}
      data-mark={`message ${flight.id}`}
      onClick={(event) => {
        event.stopPropagation();
        select(event.currentTarget, event.detail > 1);
      }}
      onFocus={() => props.onFocus(flight.id)}
      onKeyDown={(event) => {
        if (event.key === 'Enter') select(event.currentTarget, event.repeat);
        else walkMessages(event);
      }}
    >
      {props.recedes && <TokenBacking token={token} />}
      <g data-face="sign">
        <circle className={styles.target} r={props.canDrop ? TARGET.waiting : TARGET.flying} />
        <TokenShape token={token} degrees={degrees} isLost={body.isLost} />
      </g>
      {CARD_LOOKS.map(
        (look) =>
          props[look] && (
            <g key={look} data-face={look}>
              <Card shape={body.shape} isLost={body.isLost} card={props[look]} arrowhead={props.arrowhead} />
            </g>
          ),
      )}
      {props.canDrop && <DropCross id={flight.id} cards={props} token={token} />}
    </g>
  );
});

/** All that the picture says of it, its state last. */
function useMessageName(flight: Flight, { place, of, overtakes }: QueuePlace): string {
  const text = useText();
  const { message, status } = flight;
  const { screen, stage, messageName } = text;
  const [name, label] = [messageName(namedType(message)), messageLabel(message, text)];
  const parts = [flightTitle(flight, text), ...(label === name ? [] : [label])];
  if (of > 1) parts.push(stage.message.place(place, of));
  if (overtakes) parts.push(stage.message.overtakes);
  if (screen.status[status] !== '') parts.push(screen.status[status]);
  return parts.join(', ');
}
