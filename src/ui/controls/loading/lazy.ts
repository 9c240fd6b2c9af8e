/**
 * The one way in which parts of the page come later: when they are first wanted, or during a pause in playback. One that cannot
 * be fetched says so in its own place, and all else goes on.
 */
import { type ComponentType, createElement, Suspense, useEffect, useSyncExternalStore } from 'react';
import { Part, PrefetchQueue } from '#session';
import { NotLoaded } from './not-loaded.tsx';

const prefetchQueue = new PrefetchQueue();

/** Where a part says that it could not be loaded: in its place; above the page, for what opens there; nowhere, for what only adorns. */
type SaidAt = 'place' | 'page' | 'nowhere';

/** A component that comes later; nothing is drawn in its place until then. `saidAt` may be a hook. */
export function lazy<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  saidAt: SaidAt | (() => SaidAt) = 'place',
): ComponentType<Props> {
  return lazyFrom(partOf(load), saidAt);
}

/** Like `lazy`, for a caller that also fetches the part itself. */
export function lazyFrom<Props extends object>(part: Part<ComponentType<Props>>, saidAt: SaidAt | (() => SaidAt)): ComponentType<Props> {
  return function Later(props) {
    const state = useSyncExternalStore(part.subscribe, part.state);
    useEffect(() => {
      // An optional part must not delay the paint of the picture around it.
      if (saidAt === 'nowhere') setTimeout(() => void part.fetch());
      else void part.fetch();
    }, []);
    const at = typeof saidAt === 'function' ? saidAt() : saidAt;
    const Body = part.code();
    if (state === 'here' && Body !== undefined) return createElement(Suspense, null, createElement(Body, props));
    return state === 'missing' && at !== 'nowhere' ? createElement(NotLoaded, { at, onAgain: part.again }) : null;
  };
}

/** Code that comes later; undefined until it is here, and while it is not wanted. */
export function lazyCode<Code>(load: () => Promise<Code>): (isWanted: boolean) => Code | undefined {
  return lazyCodeFrom(partOf(load));
}

/** Like `lazyCode`, for a caller that also fetches the part itself. */
export function lazyCodeFrom<Code>(part: Part<Code>): (isWanted: boolean) => Code | undefined {
  return function useCode(isWanted) {
    const state = useSyncExternalStore(part.subscribe, part.state);
    useEffect(() => {
      if (isWanted) void part.fetch();
    }, [isWanted]);
    return state === 'here' ? part.code() : undefined;
  };
}

/** So that nothing keeps anybody waiting at its first opening, and a network that goes away later costs nothing. Not for who saves data. */
export function loadRestSoon(): void {
  const { connection } = navigator as { readonly connection?: { readonly saveData?: boolean } };
  if (connection?.saveData !== true) prefetchQueue.start();
}

/** Returns a part that is also prefetched. */
export function partOf<Code>(load: () => Promise<Code>): Part<Code> {
  const part = new Part(load);
  prefetchQueue.add(part);
  return part;
}
