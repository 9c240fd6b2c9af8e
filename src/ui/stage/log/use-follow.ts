/** Keeps the log grid scrolled to the step's subject, or else to the newest entry, until the user scrolls away. */
import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { INDEX_ROW, type LogGeometry } from '#view/log';
import type { BoxSize } from './use-geometry.ts';

export type ScrollBox = RefObject<HTMLDivElement | null>;

/** Measures the element that scrolls. The height includes a horizontal scrollbar, whose appearance would otherwise change the grid again. */
export function useScrollBox(): readonly [ScrollBox, BoxSize | undefined] {
  const box = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<BoxSize>();
  useEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    // The observer runs after layout. Reading the sizes from the element would force a second layout.
    const observer = new ResizeObserver(([entry]) => {
      const width = Math.floor(entry?.contentRect.width ?? 0);
      setSize(width === 0 ? undefined : { width, height: Math.round(entry?.borderBoxSize[0]?.blockSize ?? 0) });
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [box, size];
}

/** Scrolling to within this many pixels of the target resumes following. */
const NEAR = 8;

interface Follow {
  readonly left: number;
  /** Undefined while the grid follows. */
  readonly resume: (() => void) | undefined;
}

/** `target` and `end`: the scroll position to follow, and the largest one. */
export function useFollow(box: ScrollBox, target: number, end: number): Follow {
  const [chosen, setChosen] = useState<number>();
  if (chosen !== undefined && end === 0) setChosen(undefined);
  const isFollowing = chosen === undefined;
  // The box is the grid's parent, so React sets its ref only after the grid's first layout effect.
  const [isAttached, setAttached] = useState(false);
  useLayoutEffect(() => {
    const element = box.current;
    if (end > 0 && element === null && !isAttached) setAttached(true);
    if (element === null || end === 0) return undefined;
    if (isFollowing) element.scrollLeft = target;
    const onScroll = (): void => {
      // A box that has just grown cannot scroll as far as before.
      const reachable = Math.min(target, element.scrollWidth - element.clientWidth);
      setChosen(Math.abs(element.scrollLeft - reachable) <= NEAR ? undefined : element.scrollLeft);
    };
    element.addEventListener('scroll', onScroll);
    return () => element.removeEventListener('scroll', onScroll);
  }, [box, target, end, isFollowing, isAttached]);
  return { left: Math.min(end, chosen ?? target), resume: isFollowing ? undefined : () => setChosen(undefined) };
}

/** Where the rows do not all fit, scrolls just far enough from the top to show one. `position` is undefined during playback. */
export function useRevealRow(box: ScrollBox, position: number | undefined, { row }: LogGeometry, height: number): void {
  const top = position === undefined ? undefined : Math.max(0, position + 1 - Math.floor((height - INDEX_ROW) / row)) * row;
  const isNew = useRef(true);
  useEffect(() => {
    // A new grid is already at its top, and setting the position forces a layout.
    const isInPlace = isNew.current && top === 0;
    isNew.current = false;
    if (top !== undefined && !isInPlace && box.current !== null) box.current.scrollTop = top;
  }, [box, top]);
}
