import { focusContent, reveal } from '../../controls/offer-focus.ts';

/**
 * Moves the list item of `button` by one place, and the focus with it. The buttons carry their direction in `data-move`.
 * Where the item can move no further, the item itself gets the focus.
 */
export async function moveItem(button: HTMLElement, move: () => unknown): Promise<void> {
  const { move: direction } = button.dataset;
  const target = button.closest('li')?.[direction === 'up' ? 'previousElementSibling' : 'nextElementSibling'];
  await move();
  if (!(target instanceof HTMLElement)) return;
  const sameButton = target.querySelector<HTMLElement>(`[data-move="${direction}"]:enabled`);
  if (sameButton === null) focusContent(target);
  else sameButton.focus();
  reveal(sameButton ?? target);
}
