/** Returns a reader to their place on a page: to the position of that visit, and to the control with which they left. */
import { type RefObject, useEffect, useEffectEvent, useLayoutEffect } from 'react';
import { currentVisit, useRoute } from '#page/route.ts';
import { offerFocus } from '../offer-focus.ts';
import { hasPosition, onReaderInput, type PageOutline, PositionKeeper } from './scroll-position.ts';

/** A link counts before it has its address, so that its index does not change. */
const CONTROLS = 'button, a';

interface Place {
  readonly name: string;
  /** The control's index among those with its name. */
  readonly index: number;
  readonly top: number;
}

const places = new Map<string, Place>();

/** A control of a titled item is named by that title, because its own label may change, as from "Start" to "Open again". */
function nameOf(control: Element): string {
  return (control.closest('li, section')?.querySelector('h2, h3, strong') ?? control).textContent;
}

function controlsNamed(page: HTMLElement, name: string): readonly HTMLElement[] {
  return [...page.querySelectorAll<HTMLElement>(CONTROLS)].filter((control) => nameOf(control) === name);
}

/** A parameter can hold a whole lecture. Its beginning is enough to tell the pages of one visit apart. */
const PARAMETER_LENGTH = 40;

export function usePlace(root: RefObject<HTMLElement | null>, outline: PageOutline): void {
  useLastControl(root);
  const visit = currentVisit();
  const latestOutline = useEffectEvent(() => outline);
  const { screen, parameters } = useRoute();
  const address = useEffectEvent(() =>
    [
      screen,
      ...Object.entries(parameters)
        .map(([name, value]) => `${name}=${value.slice(0, PARAMETER_LENGTH)}`)
        .sort(),
    ].join('&'),
  );
  useLayoutEffect(() => {
    const keeping = new AbortController();
    if (root.current !== null) new PositionKeeper(root.current, visit, latestOutline(), () => address()).start(keeping.signal);
    return () => keeping.abort();
  }, [root, visit]);
}

/** Focuses the page, or the control with which the reader left it. A new visit, such as the return from a lesson, also scrolls there. */
function useLastControl(root: RefObject<HTMLElement | null>): void {
  const { screen, parameters } = useRoute();
  const key = JSON.stringify([screen, Object.entries(parameters).sort()]);
  useEffect(() => {
    const page = root.current;
    if (page === null) return undefined;
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const place = places.get(key);
    const isPositioned = hasPosition(currentVisit());
    const restore = (): void => {
      const control = place && controlsNamed(page, place.name)[place.index];
      if (place === undefined || control === undefined || ![page, control].includes(document.activeElement as HTMLElement)) return;
      const { top } = control.getBoundingClientRect();
      if (!isPositioned) page.scrollTop += top - place.top;
      else if (top < 0 || top > innerHeight) return;
      offerFocus(control);
    };
    // The content may arrive in parts. The place is held until the user acts.
    const observer = new MutationObserver(restore);
    onReaderInput(() => observer.disconnect(), listening.signal);
    if (document.activeElement === page || !page.contains(document.activeElement)) {
      offerFocus(page);
      restore();
      if (place !== undefined) observer.observe(page, { childList: true, subtree: true, attributeFilter: ['href'] });
    }
    const remember = ({ target }: Event): void => {
      const control = (target as Element).closest<HTMLElement>(CONTROLS);
      if (control === null || !page.contains(control)) return void places.delete(key);
      const name = nameOf(control);
      places.set(key, { name, index: controlsNamed(page, name).indexOf(control), top: control.getBoundingClientRect().top });
    };
    document.addEventListener('click', remember, options);
    return () => {
      listening.abort();
      observer.disconnect();
    };
  }, [root, key]);
}
