/**
 * Focuses an element that has appeared on its own, such as a screen that finished loading.
 * An open menu keeps the focus, because it would close if it lost it.
 */
export function offerFocus(element: HTMLElement | null | undefined): void {
  if (document.activeElement?.closest('[popover]')) return;
  element?.focus({ preventScroll: true });
}

/** Focuses content that is not a control, so that Tab continues from there and no key presses a button by accident. */
export function focusContent(element: HTMLElement | null | undefined): void {
  if (element?.hasAttribute('tabindex') === false) {
    element.tabIndex = -1;
    element.addEventListener('blur', () => document.activeElement !== element && element.removeAttribute('tabindex'));
  }
  offerFocus(element);
}

/** Scrolls as little as needed to show an element. It does nothing in a frame, where it would also scroll the host's page. */
export function reveal(element: Element | null | undefined): void {
  if (window.parent === window && !document.activeElement?.closest('[popover]')) element?.scrollIntoView({ block: 'nearest' });
}
