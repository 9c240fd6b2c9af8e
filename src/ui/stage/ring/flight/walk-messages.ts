/** While the run is paused, the messages are one Tab stop, and the arrow keys move between them. */
import type { KeyboardEvent } from 'react';
import type { MessageId } from '#sim';
import { isFocusedByClick } from '../../../controls/focused-control.ts';
import { walkDirection } from '../../../controls/pointed-mark.ts';

/** A message without room, or one that shares another's label, is not drawn. */
const DRAWN = '[data-message]:not([data-look="none"])';

interface WalkedTrip {
  readonly flight: { readonly id: MessageId };
  readonly isFaint: boolean;
  readonly hasArrived: boolean;
  readonly drawnBy?: MessageId | undefined;
}

/** Returns the message that Tab reaches: the first of `preferred` that is in flight, or else one that the step is about. */
export function tabStopAmong(trips: readonly WalkedTrip[], preferred: readonly MessageId[]): MessageId | undefined {
  const drawn = trips.filter(({ hasArrived, drawnBy }) => !hasArrived && drawnBy === undefined);
  const chosen = preferred.find((id) => drawn.some(({ flight }) => flight.id === id));
  return chosen ?? (drawn.find(({ isFaint }) => !isFaint) ?? drawn[0])?.flight.id;
}

/** Handles an arrow key on a message. After a click on the message, the arrows keep stepping through the run. */
export function walkMessages(event: KeyboardEvent<SVGGElement>): void {
  const mark = event.currentTarget;
  const direction = isFocusedByClick(mark) ? undefined : walkDirection(event);
  if (direction === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  const marks = [...(mark.parentElement?.querySelectorAll<SVGGElement>(DRAWN) ?? [])];
  marks.at((marks.indexOf(mark) + direction) % marks.length)?.focus({ preventScroll: true });
}
