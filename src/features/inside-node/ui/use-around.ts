import { type RefObject, useLayoutEffect } from 'react';

/**
 * Says on the element around `box` that it is there, as `data-{name}`, for the styles of what is beside it. A `:has()` would do the same, and
 * cost each frame of the page more than all its script.
 */
export function useAround(box: RefObject<HTMLElement | null>, name: 'caption', value: string): void {
  useLayoutEffect(() => {
    const around = box.current?.parentElement;
    if (around == null) return undefined;
    around.dataset[name] = value;
    return () => {
      delete around.dataset[name];
    };
  }, [box, name, value]);
}
