/** Lets a feature show its own client on the ring, with the nodes that the client has tried. */
import { useEffect } from 'react';
import { create } from 'zustand';
import type { NodeId } from '#raft';

export interface ClientRoute {
  /** The text on the client's plate. */
  readonly name: string;
  /** The route in words, for screen readers and the tooltip. */
  readonly description: string;
  readonly attempts: readonly { readonly node: NodeId; readonly number: number; readonly hasFailed: boolean }[];
}

const store = create<{ readonly route: ClientRoute | undefined }>(() => ({ route: undefined }));

export function useClientRoute(): ClientRoute | undefined {
  return store(({ route }) => route);
}

/** Shows the route while the calling component is mounted. */
export function useShowClientRoute(route: ClientRoute | undefined): void {
  const key = JSON.stringify(route);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key holds the whole route.
  useEffect(() => {
    store.setState({ route });
    return () => store.setState({ route: undefined });
  }, [key]);
}
