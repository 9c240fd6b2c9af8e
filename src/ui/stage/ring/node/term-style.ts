import type { CSSProperties } from 'react';
import type { Term } from '#raft';
import { termColour } from '#view/frame';

/** Returns the variables that give a node's shape, timer and text the colour of its term. */
export function termStyle(term: Term): CSSProperties {
  const colour = termColour(term);
  const ink = term === 0 ? 'surface' : `${colour}-ink`;
  return { '--term': `var(--${colour})`, '--term-ink': `var(--${ink})` } as CSSProperties;
}
