/** What is asked about: under the pointer, touched, in focus, or chosen by keys. */
import { useEffect, useState } from 'react';

interface Asked {
  readonly element: Element;
  /** Each question has its own. */
  readonly turn: number;
}

/** Marks of the picture, and whatever has a text of its own. */
const ANSWERS = '[data-mark], [data-tip], [title], [data-title]';

export function useAsked(): Asked | undefined {
  const [asked, setAsked] = useState<Asked>();
  useEffect(() => {
    let now: Element | undefined;
    let turn = 0;
    const ask = (element: Element | null | undefined) => {
      const next = element?.closest(ANSWERS) ?? undefined;
      if (next === now) return;
      if (now !== undefined) giveBack(now);
      now = next;
      if (next !== undefined) take(next);
      turn += 1;
      setAsked(next && { element: next, turn });
    };
    return listen(ask, () => now);
  }, []);
  return asked;
}

/** Gives how to stop. */
function listen(ask: (element: Element | null | undefined) => void, current: () => Element | undefined): () => void {
  const stop = new AbortController();
  const on = <K extends keyof DocumentEventMap>(type: K, listener: (event: DocumentEventMap[K]) => void) =>
    document.addEventListener(type, listener, { signal: stop.signal, capture: true, passive: true });
  const at = ({ target }: Event) => (target instanceof Element ? target : undefined);
  // The browser also reports `pointerover` when the picture changes under a resting pointer, so the pointer must move too.
  let hasEntered = false;
  const isHover = ({ pointerType, buttons }: PointerEvent): boolean => pointerType !== 'touch' && buttons === 0;
  on('pointerover', (event) => {
    hasEntered = true;
    if (isHover(event) && at(event)?.closest(ANSWERS) !== current()) ask(undefined);
  });
  on('pointermove', (event) => {
    if (hasEntered && isHover(event)) ask(at(event));
    hasEntered = false;
  });
  on('pointerdown', () => ask(undefined));
  // A finger asks by touching; buttons just do what they say, and a message opens in the inspector.
  on('click', (event) => {
    if ((event as PointerEvent).pointerType === 'touch' && at(event)?.closest('button, [data-message]') === null) ask(at(event));
  });
  on('focusin', (event) => {
    const element = at(event);
    if (element?.matches(':focus-visible')) ask(element);
  });
  on('focusout', () => ask(undefined));
  on('keydown', () => ask(undefined));
  on('keyup', ({ key }) => {
    const chosen = key === 'Escape' ? null : chosenByKeys();
    if (chosen !== null) ask(chosen);
  });
  document.documentElement.addEventListener('pointerleave', () => ask(undefined), { signal: stop.signal });
  return () => {
    stop.abort();
    ask(undefined);
  };
}

/** The cell that a grid's arrow keys have come to, or the message that was chosen. */
function chosenByKeys(): Element | null {
  const active = document.activeElement?.getAttribute('aria-activedescendant');
  return active == null ? document.querySelector('[data-message][aria-pressed="true"]') : document.getElementById(active);
}

/** The browser would show a title of its own a second later. */
function take(element: Element): void {
  const title = element.getAttribute('title');
  if (title === null) return;
  element.setAttribute('data-title', title);
  element.removeAttribute('title');
}

function giveBack(element: Element): void {
  const title = element.getAttribute('data-title');
  if (title === null) return;
  if (!element.hasAttribute('title')) element.setAttribute('title', title);
  element.removeAttribute('data-title');
}
