/** One message in flight: a pill with its label where there is room, else a sign. Pointing at it or selecting it shows its full label. */

import { memo, useCallback, useState } from 'react';
import type { Flight } from '#sim';
import { messageKind, messageLabel, messageShape, namedType } from '#view/frame';
import type { QueuePlace, StageLayout } from '#view/stage';
import { linkCurve, PILL_HEIGHT, pillWidth } from '#view/stage';
import { useFirstPageText } from '../../session-context.tsx';
import styles from './flight-mark.module.css';
import { degreesOf } from './flight-shape.ts';
import { Pill, Sign } from './message-body.tsx';
import type { Register } from './use-traffic.ts';

/** Where a message stands to the event or message that is selected. */
export type Cause = 'past' | 'future' | 'none';

interface FlightMarkProps extends QueuePlace {
  readonly tripKey: string;
  readonly flight: Flight;
  /** Undefined if it is always a sign. */
  readonly words: string | undefined;
  readonly layout: StageLayout;
  readonly selected: boolean;
  readonly lit: boolean;
  readonly cause: Cause;
  /** It has just been delivered, so it is drawn at its receiver and can no longer be changed. */
  readonly arrived: boolean;
  /** A single step has just sent it. */
  readonly sentNow: boolean;
  readonly register: Register;
  readonly onSelect: (id: number) => void;
}

/** Pixels above a pill for the marks of a lost, held or overtaking message. */
export const MARK_ROOM = 7;

export const FlightMark = memo(function FlightMark(props: FlightMarkProps) {
  const { tripKey, flight, layout, overtakes, selected, arrived, register, onSelect } = props;
  const { message, status } = flight;
  const text = useFirstPageText();
  const [isHovered, setHovered] = useState(false);
  const [leaves] = useState(props.sentNow);
  const isOpen = isHovered && !layout.isInset;
  const words = isOpen ? messageLabel(message, text) : props.words;
  const [kind, shape] = [messageKind(message.type), messageShape(message.type)];
  const degrees = degreesOf(linkCurve(layout, message.from, message.to));
  const isBackwards = Math.abs(degrees) > 90;
  const width = pillWidth(words ?? '');
  return (
    // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
    <g
      ref={useCallback((element: SVGGElement | null) => register(tripKey, element), [register, tripKey])}
      className={styles.flight}
      opacity="0"
      role="button"
      tabIndex={-1}
      aria-label={useMessageName(flight, props)}
      aria-pressed={selected}
      data-kind={kind}
      data-reject={message.reject}
      data-status={status}
      data-arrived={arrived}
      data-leaves={leaves}
      data-open={isOpen}
      data-selected={selected}
      data-lit={props.lit}
      data-cause={props.cause}
      data-message={flight.id}
      data-mark={`message ${flight.id}`}
      onPointerEnter={({ pointerType }) => setHovered(pointerType !== 'touch')}
      onPointerLeave={() => setHovered(false)}
      onClick={(event) => {
        event.stopPropagation();
        onSelect(flight.id);
      }}
      onKeyDown={(event) => {
        if (event.key === 'Enter') onSelect(flight.id);
      }}
    >
      <g className={styles.sign}>
        <circle className={styles.target} r={8} />
        <Sign shape={shape} isHeartbeat={kind === 'heartbeat'} degrees={degrees} />
        {status === 'lost' && <path className={styles.cross} data-cross d={CROSS} />}
      </g>
      {words !== undefined && (
        <g className={styles.label}>
          <rect className={styles.target} x={-width / 2} y={-PILL_HEIGHT / 2 - 2} width={width} height={PILL_HEIGHT + 4} />
          <Pill words={words} shape={shape} isBackwards={isBackwards} />
          <g transform={`translate(0 ${-PILL_HEIGHT / 2 - 2}) scale(${isBackwards ? -1 : 1} 1)`}>
            {overtakes && <path className={styles.overtakes} d="M-6-4l4 3-4 3M1-4l4 3-4 3" />}
            {status === 'lost' && <path className={styles.cross} data-cross d={CROSS} transform={`translate(${width / 2 - 6} 0)`} />}
            {status === 'held' && <path className={styles.pin} d="M0 2v-6" />}
          </g>
        </g>
      )}
    </g>
  );
});

const CROSS = 'M-4-4 4 4M4-4-4 4';

/** All that the picture says of it, its state last. */
function useMessageName({ message, status }: Flight, { place, of, overtakes }: QueuePlace): string {
  const text = useFirstPageText();
  const { screen, stage, messageName } = text;
  const [name, label] = [messageName(namedType(message)), messageLabel(message, text)];
  const parts = [screen.stage.messageName(name, message.from, message.to, ''), ...(label === name ? [] : [label])];
  if (of > 1) parts.push(stage.message.place(place, of));
  if (overtakes) parts.push(stage.message.overtakes);
  if (screen.status[status] !== '') parts.push(screen.status[status]);
  return parts.join(', ');
}
