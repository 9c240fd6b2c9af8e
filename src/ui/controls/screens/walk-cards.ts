/** Moves between the cards of a list with the arrow keys. */
import type { KeyboardEvent } from 'react';

export function walkCards(event: KeyboardEvent<HTMLElement>): void {
  const cards = [...event.currentTarget.querySelectorAll('button')];
  const here = cards.indexOf(document.activeElement as HTMLButtonElement);
  const next = cards[nextCard(cards, here, event.key)];
  if (here < 0 || next === undefined) return;
  event.preventDefault();
  next.focus();
}

function nextCard(cards: readonly HTMLElement[], here: number, key: string): number {
  if (key === 'ArrowRight') return here + 1;
  if (key === 'ArrowLeft') return here - 1;
  const from = cards[here]?.getBoundingClientRect();
  const down = key === 'ArrowDown';
  if (from === undefined || (!down && key !== 'ArrowUp')) return -1;
  const boxes = cards.map((card) => card.getBoundingClientRect());
  const rows = boxes.map(({ top }) => top).filter((top) => (down ? top > from.top : top < from.top));
  const row = down ? Math.min(...rows) : Math.max(...rows);
  const inRow = boxes.flatMap(({ top, left }, i) => (top === row ? [{ i, off: Math.abs(left - from.left) }] : []));
  return inRow.sort((a, b) => a.off - b.off)[0]?.i ?? -1;
}
