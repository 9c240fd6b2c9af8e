import { type RefObject, useEffect, useRef } from 'react';

/** Scrolls a key range sideways so that the selected region is in its middle. Unlike `scrollIntoView`, it moves no ancestor. */
export function useRevealRegion<Scroller extends HTMLElement>(region: number): RefObject<Scroller | null> {
  const scroller = useRef<Scroller>(null);
  useEffect(() => {
    const box = scroller.current;
    const name = box?.querySelector(`[data-region="${region}"]`);
    if (!box || !name || box.scrollWidth <= box.clientWidth) return;
    const [outer, inner] = [box.getBoundingClientRect(), name.getBoundingClientRect()];
    if (inner.left >= outer.left && inner.right <= outer.right) return;
    // The rectangles are scaled in Present, and scroll positions are not.
    box.scrollLeft += ((inner.left - outer.left) / outer.width - 0.5) * box.clientWidth;
  }, [region]);
  return scroller;
}
