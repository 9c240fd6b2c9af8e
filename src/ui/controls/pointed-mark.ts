/** On a node, a link or a message, the arrow keys go to its neighbours only if the keyboard led there. After a click or its menu, they step. */
import type { KeyboardEvent as ReactKeyboardEvent } from 'react';

const DIRECTIONS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

let pointed: Element | undefined;

export function notePointedMark(event: Event): void {
  if (event instanceof KeyboardEvent) {
    if (event.key === 'Tab' || event.key === 'Enter') pointed = undefined;
  } else if (event.target instanceof Element) pointed = event.target.closest('[data-node], [data-link], [data-message]') ?? pointed;
}

export function wasPointedAt(mark: Element): boolean {
  return mark === pointed;
}

/** Returns the direction in which a key leaves the focused mark for its neighbour; undefined if the key has another meaning. */
export function walkDirection({ currentTarget, key, shiftKey, ctrlKey }: ReactKeyboardEvent): 1 | -1 | undefined {
  return wasPointedAt(currentTarget) || shiftKey || ctrlKey ? undefined : DIRECTIONS[key];
}
