/** Lets a feature supply the request of the ring's client, with the nodes that it has tried. */

import { useEffect } from 'react';
import type { NodeId } from '#raft';
import { useSession } from '../../../session-context.tsx';
import { sessionState } from '../../../state/run-state.ts';

export interface ClientRoute {
  /** The text on the client's tag. */
  readonly name: string;
  /** The route in words, for screen readers and the tooltip. */
  readonly description: string;
  readonly attempts: readonly {
    readonly node: NodeId;
    readonly number: number;
    readonly hasFailed: boolean;
    readonly hasResponded?: boolean;
  }[];
}

const store = sessionState<{ readonly route: ClientRoute | undefined }>({ route: undefined });

export function useClientRoute(): ClientRoute | undefined {
  return store.useValue().route;
}

/** Shows the route while the calling component is mounted. */
export function useShowClientRoute(route: ClientRoute | undefined): void {
  const session = useSession();
  const key = JSON.stringify(route);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key holds the whole route.
  useEffect(() => {
    store.set(session, { route });
    return () => store.set(session, { route: undefined });
  }, [session, key]);
}
