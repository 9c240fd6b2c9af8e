/** The parts of the diagram that can be pointed at. Every step makes their shapes again, so each compares them before it renders. */
import { memo, type ReactNode } from 'react';
import { areSameShapes } from '#view/drawing';
import { type ArrowSprite, arrowText, type Band, type DiagramEvent, eventKey, eventText, type Sprite } from '#view/space-time';
import { Shapes } from '../../pictures/shapes.tsx';
import { useText } from '../../session-context.tsx';
import styles from './space-time.module.css';

interface EventProps {
  readonly sprite: Sprite<DiagramEvent>;
  readonly isCurrent: boolean;
  readonly isLit: boolean;
  readonly isTabStop: boolean;
}

const HALO = 3;

export const EventMark = memo(
  function EventMark({ sprite: { subject, shapes, box }, isCurrent, isLit, isTabStop }: EventProps): ReactNode {
    const name = eventText(subject, useText());
    return (
      // biome-ignore lint/a11y/useSemanticElements: part of a picture.
      <g
        className={styles.event}
        role="button"
        tabIndex={isTabStop ? 0 : -1}
        aria-label={name}
        data-tip={name}
        aria-current={isCurrent ? 'step' : undefined}
        data-event={eventKey(subject)}
        data-step={subject.step}
        data-lit={isLit}
      >
        <rect x={box.x - HALO} y={box.y - HALO} width={box.width + 2 * HALO} height={box.height + 2 * HALO} rx={6} />
        <Shapes shapes={shapes} />
      </g>
    );
  },
  (a, b) =>
    a.isCurrent === b.isCurrent &&
    a.isLit === b.isLit &&
    a.isTabStop === b.isTabStop &&
    a.sprite.box.x === b.sprite.box.x &&
    a.sprite.box.y === b.sprite.box.y &&
    (a.sprite.subject === b.sprite.subject || JSON.stringify(a.sprite.subject) === JSON.stringify(b.sprite.subject)) &&
    areSameShapes(a.sprite.shapes, b.sprite.shapes),
);

interface ArrowProps {
  readonly sprite: ArrowSprite;
  readonly isLit: boolean;
}

/** An arrow that has ended leads to the step of its end. An open one is a message, as on the ring. */
export const ArrowMark = memo(
  function ArrowMark({ sprite: { subject, shapes, line }, isLit }: ArrowProps): ReactNode {
    const { to, flights } = subject;
    const name = arrowText(subject, useText());
    const [start, end] = line;
    const isOpen = typeof to === 'string';
    return (
      <g
        className={styles.arrow}
        data-tip={name}
        data-arrow={isOpen ? to : to.type}
        data-step={isOpen ? undefined : to.step}
        data-message={to === 'flying' ? flights[0].id : undefined}
        data-lit={isLit}
      >
        <line x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
        <Shapes shapes={shapes} />
      </g>
    );
  },
  (a, b) => a.isLit === b.isLit && isSameArrow(a.sprite, b.sprite),
);

function isSameArrow(a: ArrowSprite, b: ArrowSprite): boolean {
  const endOf = ({ subject: { to } }: ArrowSprite): string | number => (typeof to === 'string' ? to : to.step);
  const [old, fresh] = [a.subject.flights, b.subject.flights];
  return old[0] === fresh[0] && old.length === fresh.length && endOf(a) === endOf(b) && areSameShapes(a.shapes, b.shapes);
}

export function Ticket({ sprite: { subject, ticket } }: { readonly sprite: ArrowSprite }): ReactNode {
  const text = useText();
  const name = arrowText(subject, text);
  const tip = text.spaceTime.waitingHint(name);
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of a picture.
    <g className={styles.button} role="button" tabIndex={0} aria-label={name} data-tip={tip} data-message={subject.flights[0].id}>
      <Shapes shapes={ticket} />
    </g>
  );
}

export function BandMark({ sprite: { subject, shapes } }: { readonly sprite: Sprite<Band> }): ReactNode {
  const name = useText().spaceTime.band.open(subject.wordings[0] ?? '');
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of a picture.
    <g className={styles.button} role="button" tabIndex={0} aria-label={name} data-tip={name} data-band={subject.after}>
      <Shapes shapes={shapes} />
    </g>
  );
}
