/** The part of the diagram that is in view. A click on an event goes to its step, one on a band opens it, and one on an open message chooses it. */
import { type KeyboardEvent, type MouseEvent, memo, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { isSameShape, type Shape } from '#view/drawing';
import { type Band, type DiagramEvent, type Direction, eventKey, type Layout, neighbourOf, pictureOf } from '#view/space-time';
import { shapeElement } from '../../pictures/shapes.tsx';
import { useSession, useSessionState } from '../../session-context.tsx';
import { useCauseFlight } from '../../state/steps/cause-flight.ts';
import { chooseMessage } from '../ring/flight/choose-message.ts';
import { diagramOptions } from './options.ts';
import styles from './space-time.module.css';
import { ArrowMark, BandMark, EventMark, Ticket } from './sprites.tsx';
import { useCauses } from './use-causes.ts';

interface PictureProps {
  readonly layout: Layout;
  readonly zoom: number;
  readonly start: number;
  readonly length: number;
  /** Scrolls a position into view. */
  readonly onReveal: (along: number) => void;
}

const KEYS_RIGHT: Readonly<Record<string, Direction>> = {
  ArrowRight: 'later',
  ArrowLeft: 'earlier',
  ArrowUp: 'before',
  ArrowDown: 'after',
};
const KEYS_DOWN: Readonly<Record<string, Direction>> = { ArrowDown: 'later', ArrowUp: 'earlier', ArrowLeft: 'before', ArrowRight: 'after' };

export function DiagramPicture({ layout, zoom, start, length, onReveal }: PictureProps): ReactNode {
  const session = useSession();
  const { grid, diagram, text } = layout;
  const { ground, bands, arrows, events, labels } = useMemo(() => pictureOf(layout, [start, start + length]), [layout, start, length]);
  const causes = useCauses(diagram.to.step);
  const cause = useCauseFlight()?.id;
  const selected = useSessionState(({ selection }) => (selection?.type === 'message' ? selection.message : 0));
  const current = session.keyEvents().at(diagram.to.step)?.decision ?? diagram.to.step;
  const focus = useFocus(layout, onReveal);
  const tabStop = events.find(({ subject }) => eventKey(subject) === focus.key) ?? events.at(-1);
  const press = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const direction = (grid.isDown ? KEYS_DOWN : KEYS_RIGHT)[event.key];
    const from = events.find(({ subject }) => eventKey(subject) === dataOf(event).event)?.subject;
    if (event.key === 'Enter' || event.key === ' ')
      activate(
        session,
        dataOf(event),
        bands.map(({ subject }) => subject),
      );
    else if (direction !== undefined && from !== undefined) focus.moveTo(neighbourOf(diagram, from, direction));
    else return;
    event.preventDefault();
  };
  const [width, height] = grid.isDown ? [grid.size, length] : [length, grid.size];
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot hold a picture.
    <svg
      ref={focus.picture}
      className={styles.picture}
      width={width * zoom}
      height={height * zoom}
      viewBox={`0 0 ${width} ${height}`}
      role="group"
      aria-label={text.spaceTime.events}
      data-explains={causes !== undefined}
      onClick={(event) =>
        activate(
          session,
          dataOf(event),
          bands.map(({ subject }) => subject),
        )
      }
      onKeyDown={press}
    >
      {/* A change of the viewBox would lay out every text again. */}
      <g transform={grid.isDown ? `translate(0 ${-start})` : `translate(${-start} 0)`}>
        <Layer shapes={ground} keyOf={positionKey} />
        {arrows.map((sprite) => {
          const { flights } = sprite.subject;
          return (
            <ArrowMark
              key={flights[0].id}
              sprite={sprite}
              isLit={causes?.hasArrow(sprite.subject) || flights.some(({ id }) => id === selected || id === cause)}
            />
          );
        })}
        {bands.map((sprite) => (
          <BandMark key={sprite.subject.after} sprite={sprite} />
        ))}
        {events.map((sprite) => {
          const { step } = sprite.subject;
          const isCurrent = step === current || step === diagram.to.step;
          return (
            <EventMark
              key={eventKey(sprite.subject)}
              sprite={sprite}
              isCurrent={isCurrent}
              isLit={causes?.steps.has(step) === true}
              isTabStop={sprite === tabStop}
            />
          );
        })}
        <Layer shapes={labels} keyOf={shapeKey} />
        {arrows.map((sprite) => sprite.ticket.length > 0 && <Ticket key={sprite.subject.flights[0].id} sprite={sprite} />)}
      </g>
    </svg>
  );
}

interface LayerProps {
  readonly shapes: readonly Shape[];
  readonly keyOf: (shape: Shape, position: number) => string | number;
}

function Layer({ shapes, keyOf }: LayerProps): ReactNode {
  const byKey = new Map(shapes.map((shape, position) => [keyOf(shape, position), shape]));
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a group of shapes takes no focus.
    <g className={styles.layer} aria-hidden="true">
      {[...byKey].map(([key, shape]) => (
        <KeptShape key={key} shape={shape} />
      ))}
    </g>
  );
}

/** A lane grows with each step, and keeps its element. */
function positionKey(_: Shape, position: number): number {
  return position;
}

/** A label that stays keeps its element, wherever it stands in the list. */
function shapeKey(shape: Shape): string {
  return shape.type === 'path' ? `${shape.d}${shape.fill}${shape.stroke}${shape.width}` : `${shape.x} ${shape.y} ${shape.word}${shape.ink}`;
}

const KeptShape = memo(
  ({ shape }: { readonly shape: Shape }) => shapeElement(shape, 0),
  (a, b) => isSameShape(a.shape, b.shape),
);

function dataOf({ target }: MouseEvent | KeyboardEvent): DOMStringMap {
  return (target instanceof Element && target.closest<SVGElement>('[data-step], [data-band], [data-message]')?.dataset) || {};
}

function activate(session: Session, { step, band, message }: DOMStringMap, bands: readonly Band[]): void {
  const chosen = bands.find(({ after }) => `${after}` === band);
  if (message !== undefined) {
    session.freeze();
    if (!chooseMessage(session, 'deliver', Number(message))) session.select({ type: 'message', message: Number(message) });
  } else if (step !== undefined) goTo(session, Number(step));
  // The earlier steps exceed what one diagram holds, so they get their own.
  else if (chosen?.kind === 'earlier') goTo(session, chosen.step);
  else if (chosen !== undefined) diagramOptions.set(session, ({ opened }) => ({ opened: [...opened, chosen] }));
}

function goTo(session: Session, frame: FrameNumber): void {
  session.seek(frame);
  session.select({ type: 'event', frame });
}

/** Tab reaches one event, and the arrow keys move that. An event out of view gets the focus once it is drawn. */
function useFocus({ positions }: Layout, onReveal: (along: number) => void) {
  const [key, setKey] = useState<string>();
  const picture = useRef<SVGSVGElement>(null);
  const isWanted = useRef(false);
  useEffect(() => {
    const element = isWanted.current ? picture.current?.querySelector<SVGElement>(`[data-event="${key}"]`) : undefined;
    if (!element) return;
    isWanted.current = false;
    element.focus({ preventScroll: true });
  });
  const moveTo = (event: DiagramEvent | undefined): void => {
    if (event === undefined) return;
    isWanted.current = true;
    setKey(eventKey(event));
    onReveal(positions.get(event) ?? 0);
  };
  return { key, picture, moveTo };
}
