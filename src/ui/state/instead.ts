/** Another screen in place of the run that is open, which waits behind it: a feature may have one. */
import type { ComponentType } from 'react';
import { create } from 'zustand';

const store = create<{ readonly Body?: ComponentType | undefined }>(() => ({}));

export function useInstead(): ComponentType | undefined {
  return store(({ Body }) => Body);
}

/** Undefined: back to the run. */
export function showInstead(Body: ComponentType | undefined): void {
  store.setState({ Body });
}
