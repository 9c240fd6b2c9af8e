/** After a slow start, the first paint of a link has only the ring and its headline, because the rest would delay them noticeably. */
import { createContext, type ReactNode, useContext, useDeferredValue, useLayoutEffect, useState } from 'react';
import { flushSync } from 'react-dom';

/** A page that is ready within these milliseconds draws everything at once. On so fast a device, a second paint costs more than it gains. */
const QUICK_START = 800;

const IsWholeScreen = createContext(true);

/** False only in the page's first paint. A part that waits for it to be true must keep its room free. */
export function useIsWholeScreen(): boolean {
  return useContext(IsWholeScreen);
}

/** `defersRest` counts only when this component mounts. */
export function RingFirst({ defersRest, children }: { readonly defersRest: boolean; readonly children: ReactNode }): ReactNode {
  const [hasInput, setHasInput] = useState(false);
  const [isWholeAtOnce] = useState(() => !defersRest || performance.now() < QUICK_START);
  const isWhole = useDeferredValue(true, isWholeAtOnce) || hasInput;
  useLayoutEffect(() => {
    if (isWhole) return undefined;
    // The control that handles a key or a press may be one of the deferred parts.
    const drawRest = (): void => flushSync(() => setHasInput(true));
    const listeners = new AbortController();
    for (const type of ['keydown', 'pointerdown']) addEventListener(type, drawRest, { capture: true, signal: listeners.signal });
    // The static header of index.html stands in for the real one (first-picture.css).
    const frame = document.getElementById('first-frame');
    frame?.toggleAttribute('data-keeps-header', true);
    return () => {
      listeners.abort();
      frame?.toggleAttribute('data-keeps-header', false);
    };
  }, [isWhole]);
  return <IsWholeScreen value={isWhole}>{children}</IsWholeScreen>;
}

/** Draws `children` once the ring has been painted. Until then, `placeholder` keeps their room. */
export function AfterRing({ placeholder, children }: { readonly placeholder?: ReactNode; readonly children: ReactNode }): ReactNode {
  return useIsWholeScreen() ? children : placeholder;
}
