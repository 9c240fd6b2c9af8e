/**
 * Focuses an element that has appeared on its own, such as a screen that finished loading.
 * An open menu keeps the focus, because it would close if it lost it.
 */
export function offerFocus(element: HTMLElement | null | undefined): void {
  if (document.activeElement?.closest('[popover]')) return;
  element?.focus({ preventScroll: true });
}
