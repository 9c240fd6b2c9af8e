/** Whether the screen beside the stage is wide enough to give a column to the side panel. */
import { useLayoutEffect } from 'react';
import { create } from 'zustand';
import { useIsDesktop } from '../layout.ts';

const store = create(() => ({ isWide: false }));

/** Announces the width of the caller, a screen's body, while it is mounted. */
export function useAnnounceAside(isWide: boolean): void {
  useLayoutEffect(() => {
    store.setState({ isWide });
    return () => store.setState({ isWide: false });
  }, [isWide]);
}

export function useHasWideAside(): boolean {
  const isWide = store((state) => state.isWide);
  return useIsDesktop() && isWide;
}
