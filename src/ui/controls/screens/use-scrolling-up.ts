/** Tells whether the reader last scrolled a page upwards. */
import { type RefObject, useEffect, useState } from 'react';

/** A longer move in one event, in pixels, is a jump to a section or a figure. */
const LONGEST_SCROLL = 200;

export function useIsScrollingUp(element: RefObject<HTMLElement | null>): boolean {
  const [isUp, setIsUp] = useState(false);
  useEffect(() => {
    const page = element.current?.closest('main');
    if (!page) return;
    let previous = page.scrollTop;
    const update = (): void => {
      const distance = previous - page.scrollTop;
      previous = page.scrollTop;
      setIsUp(distance > 0 && distance < LONGEST_SCROLL);
    };
    page.addEventListener('scroll', update, { passive: true });
    return () => page.removeEventListener('scroll', update);
  }, [element]);
  return isUp;
}
