/** Lets a general notice give way while a more specific message says the same. */
import { useLayoutEffect } from 'react';
import { create } from 'zustand';

interface Presence {
  /** Counts the calling component as present while it is mounted. */
  readonly useRegister: () => void;
  readonly useIsPresent: () => boolean;
}

export function createPresence(): Presence {
  const useCount = create<number>(() => 0);
  const register = (): (() => void) => {
    useCount.setState((count) => count + 1);
    return () => useCount.setState((count) => count - 1);
  };
  return { useRegister: () => useLayoutEffect(register, []), useIsPresent: () => useCount((count) => count > 0) };
}
