import { type RefObject, useLayoutEffect } from 'react';
import type { StagePlan } from '#view/stage';

const FADE_MILLIS = 320;

/** Fades the nodes and the logs in whenever the board gets another `plan`. An open panel stays as it is. */
export function useFadeIn(board: RefObject<HTMLElement | null>, plan: StagePlan | undefined): void {
  useLayoutEffect(() => {
    if (plan === undefined || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const parts = board.current?.querySelectorAll(':scope > [data-part]') ?? [];
    for (const part of parts) part.animate([{ opacity: 0 }, { opacity: 1 }], FADE_MILLIS);
  }, [board, plan]);
}
