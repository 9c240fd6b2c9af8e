/** On a node or a link, the arrow keys go to its neighbours only if the keyboard led there. After a click or its menu, they step. */
let pointed: Element | undefined;

export function notePointedMark(event: Event): void {
  if (event instanceof KeyboardEvent) {
    if (event.key === 'Tab' || event.key === 'Enter') pointed = undefined;
  } else if (event.target instanceof Element) pointed = event.target.closest('[data-node], [data-link]') ?? pointed;
}

export function wasPointedAt(mark: Element): boolean {
  return mark === pointed;
}
