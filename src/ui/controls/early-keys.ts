/** Keeps the presses that a presenter makes while Present is still loading. The laboratory's shortcuts would step the hidden run. */
import { useEffect } from 'react';
import { useScreenKeys } from './screen-keys.ts';

/** The keys that turn a presentation's scenes. */
const TURNING_KEYS = ['PageDown', 'PageUp', 'ArrowRight', 'ArrowLeft', ' '];

const earlyPresses: KeyboardEvent[] = [];

/** Render it before the screen's body, whose own keys then replace these. */
export function EarlyKeys(): null {
  useScreenKeys((event) => (TURNING_KEYS.includes(event.key) ? () => earlyPresses.push(event) : undefined));
  useEffect(() => () => void takeEarlyPresses(), []);
  return null;
}

/** Returns the presses in their order, and forgets them. */
export function takeEarlyPresses(): readonly KeyboardEvent[] {
  return earlyPresses.splice(0);
}
