/** Figures near the window are computed first, and a figure plays only while it is in sight. */
import { type RefObject, useCallback, useEffect, useState } from 'react';

type Figure = RefObject<HTMLElement | null>;

/** True from the moment at which the element first comes within a window's height of the window. */
export function useHasBeenNear(figure: Figure): boolean {
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    if (isNear || figure.current === null) return undefined;
    const options = { root: figure.current.closest('main'), rootMargin: '100% 0px' };
    const observer = new IntersectionObserver((entries) => setNear(entries.some((each) => each.isIntersecting)), options);
    observer.observe(figure.current);
    return () => observer.disconnect();
  }, [figure, isNear]);
  return isNear;
}

/** Milliseconds by which the figures near the window begin before the others. */
const HEAD_START = 2_000;
/** The picture of a coming slide has no figure yet. It waits only until the presenter has stopped paging. */
const PAGING = 400;

/** True once a figure should be computed. A distant figure waits a moment, but is then ready for printing and for scrolling. */
export function useIsDue(figure: Figure): boolean {
  const [hasWaited, setWaited] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setWaited(true), figure.current === null ? PAGING : HEAD_START);
    return () => clearTimeout(timer);
  }, [figure]);
  return useHasBeenNear(figure) || hasWaited;
}

interface Live {
  readonly isLive: boolean;
  readonly start: () => void;
}

/** A figure also stops when it leaves the window. */
export function useLive(figure: Figure): Live {
  const [isLive, setLive] = useState(false);
  const stop = useCallback(() => setLive(false), []);
  useEffect(() => {
    if (!isLive || figure.current === null) return undefined;
    const observer = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || stop());
    observer.observe(figure.current);
    return () => observer.disconnect();
  }, [figure, isLive, stop]);
  return { isLive, start: () => setLive(true) };
}
