/** The inner size of a box, kept up with its changes. */
import type { RefObject } from 'react';
import { useLayoutEffect, useRef, useState } from 'react';

export interface Size {
  readonly width: number;
  readonly height: number;
}

const NO_SIZE: Size = { width: 0, height: 0 };

/** `placeholder`: what lies in its place until it is there. */
export function useBox<Box extends HTMLElement = HTMLDivElement>(placeholder?: Element | null): [RefObject<Box | null>, Size] {
  const box = useRef<Box>(null);
  const [size, setSize] = useState(() => (placeholder ? sizeOf(placeholder, NO_SIZE) : NO_SIZE));
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return;
    // Measured before the first paint, which would otherwise show an empty box.
    setSize((old) => sizeOf(element, old));
    const observer = new ResizeObserver(() => setSize((old) => sizeOf(element, old)));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [box, size];
}

/** The old one, if it has not changed. */
function sizeOf({ clientWidth: width, clientHeight: height }: Element, old: Size): Size {
  return old.width === width && old.height === height ? old : { width, height };
}
