/** Figures work only near the window, and only one at a time has the stage. */
import { type RefObject, useCallback, useEffect, useState } from 'react';
import { releaseStage, takeStage, useHasStage, useTurn } from '../../slides/pictures/drawn.ts';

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

/** True once the figure has been near the window, or has had its turn. A distant figure thus never delays those in sight. */
export function useMayCompute(figure: Figure): boolean {
  const isNear = useHasBeenNear(figure);
  const [hadTurn, setHadTurn] = useState(false);
  if (useTurn(figure, !isNear && !hadTurn)) setHadTurn(true);
  return isNear || hadTurn;
}

interface Live {
  readonly isLive: boolean;
  readonly start: () => void;
  readonly stop: () => void;
}

/** A figure also stops when another starts, and when it leaves the window. */
export function useLive(figure: Figure): Live {
  const isLive = useHasStage(figure);
  const stop = useCallback(() => releaseStage(figure), [figure]);
  useEffect(() => {
    if (!isLive || figure.current === null) return undefined;
    const observer = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || stop());
    observer.observe(figure.current);
    return () => observer.disconnect();
  }, [figure, isLive, stop]);
  useEffect(() => stop, [stop]);
  return { isLive, start: () => takeStage(figure), stop };
}
