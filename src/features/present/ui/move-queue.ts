/**
 * The presenter's moves wait in one queue for the whole presentation. A story that opens or closes mounts Present again with another
 * session, so each move is made by the Present that is on the screen when its turn comes.
 */
import { useLayoutEffect, useRef } from 'react';
import { create } from 'zustand';
import { currentRoute, onRouteChange, type Route, useRoute } from '#page/route.ts';
import { type KeyAction, KeyQueue } from './key-queue.ts';

export type Moves = Readonly<Record<'next' | 'previous' | 'play' | 'skip' | 'first' | 'last' | 'reset' | 'blank' | 'contrast', KeyAction>>;

interface MountedPresent {
  /** The route that it has rendered last. */
  readonly route: Route;
  readonly moves: Moves;
  /** The same object for as long as it is mounted. */
  readonly identity: object;
}

const keys = new KeyQueue();
const mounted = create<{ readonly present: MountedPresent | undefined }>(() => ({ present: undefined }));

onRouteChange(({ screen }) => {
  if (screen !== 'present') keys.discard();
});

/** Lets the calling Present make the queued moves while it is mounted. */
export function useMoves(moves: Moves): void {
  const route = useRoute();
  const identity = useRef(null);
  useLayoutEffect(() => mounted.setState({ present: { route, moves, identity } }), [route, moves]);
  useLayoutEffect(() => () => mounted.setState({ present: undefined }), []);
}

export function queueMove(name: keyof Moves): void {
  keys.add(async (isWanted) => {
    await untilMounted((present) => present?.route === currentRoute());
    const { present } = mounted.getState();
    if (present === undefined || !isWanted()) return;
    const isGone = (): boolean => mounted.getState().present?.identity !== present.identity;
    // A move may be waiting for something that only its own Present would have brought about.
    const finished = Promise.resolve(present.moves[name](() => isWanted() && !isGone()));
    await untilMounted(isGone, finished);
  });
}

export function hasWaitingMoves(): boolean {
  return keys.hasWaiting();
}

export function discardMoves(): void {
  keys.discard();
}

/** Resolves when the mounted Present passes the test, or else when `limit` has settled. */
function untilMounted(test: (present: MountedPresent | undefined) => boolean, limit?: Promise<void>): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      unsubscribe();
      resolve();
    };
    const unsubscribe = mounted.subscribe(({ present }) => test(present) && finish());
    if (test(mounted.getState().present)) finish();
    void limit?.finally(finish);
  });
}
