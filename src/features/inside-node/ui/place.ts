/** Hooks that choose the substep to show, and that move through the substeps of an event or along the path of a write. */

import { useEffect, useMemo, useReducer, useRef } from 'react';
import type { NodeId } from '#raft';
import type { Session } from '#session';
import { isMoving } from '#session';
import type { ClusterSetup, Frame, FrameNumber } from '#sim';
import { lookInside, useIsWatched, useLed, walkWith } from '#ui/kit/ring.ts';
import { useScenes } from '#ui/kit/run.ts';
import { useFrame, useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { sessionState } from '#ui/state/run-state.ts';
import { type Substep, stepOf, typedAt, type WritePath, type WritePathStop, writePathOf } from '../core/index.ts';
import { type EventInside, eventInside, insidesOf } from './event-inside.ts';

/** While `follows` is set, stepping follows the path of a write, even into another node. */
const store = sessionState({ follows: true });

/**
 * Returns the event as `node` sees it. A replay of the run supplies the Readys, so the hook renders again until that replay has reached
 * the frame.
 */
export function useEventInside(frame: Frame, node: NodeId): EventInside {
  const [, retry] = useReducer((count: number) => count + 1, 0);
  const event = eventInside(useSession(), frame, node);
  useEffect(() => {
    const timer = event.reading === undefined ? setTimeout(retry) : undefined;
    return () => clearTimeout(timer);
  });
  return event;
}

export interface ShownSubstep extends EventInside {
  /** The index of the shown substep in `steps`. */
  readonly at: number;
  /** True if a scene opens at this substep. */
  readonly isScene: boolean;
}

/** Substeps that end an event without changing what a scene is about, unless the node counts its own vote in them. */
const FOLLOW_UPS: readonly Substep['kind'][] = ['ready', 'advance', 'flush'];

/** Returns the current event as `node` sees it, with the substep to show. Another node's event has no substeps. */
export function useShown(node: NodeId): ShownSubstep {
  const event = useEventInside(useFrame(), node);
  const { frame, steps } = event;
  const place = useSessionState(({ substep }) => substep);
  const lessonSubstep = useLed();
  // A scene's note describes the outcome of its event. Only an opening scene that can be walked through starts at the first substep.
  const isWatched = useIsWatched();
  const scene = useScenes().scenes.findIndex((each) => each.frame === frame.number);
  const initial =
    scene > 0 || isWatched
      ? Math.max(
          0,
          steps.findLastIndex(({ kind, facts }) => !FOLLOW_UPS.includes(kind) || facts.some(({ type }) => type === 'VoteReceived')),
        )
      : 0;
  const wanted = lessonSubstep === undefined ? (place?.frame === frame.number ? place.at : initial) : stepOf(steps, lessonSubstep);
  const at = Math.min(wanted, Math.max(0, steps.length - 1));
  const session = useSession();
  const isBeyondLast = place?.frame === frame.number && steps.length > 0 && event.reading !== undefined && place.at >= steps.length;
  // Stepping back asks for the last substep with an index beyond the end. Store the real index, because it appears in the page's URL.
  useEffect(() => {
    if (isBeyondLast) session.chooseSubstep(frame.number, steps.length - 1);
  }, [session, isBeyondLast, frame.number, steps.length]);
  return { ...event, at, isScene: scene >= 0 && at === initial };
}

/** Returns the node's newest unfinished command. A command that this event finishes stays until the event's last substep. */
export function useTypedAt(node: NodeId, isDuringEvent: boolean): string | undefined {
  const session = useSession();
  const setup = useSetup();
  const { number } = useFrame();
  const newestAfter = (frame: number): string | undefined => typedAt(insidesOf(session, setup), node, frame).at(-1);
  const line = newestAfter(number) ?? (isDuringEvent && number > 0 ? newestAfter(number - 1) : undefined);
  return line?.replace(/^etcdctl /, '');
}

/** The path of the write that the shown substep belongs to, and the substep's index in `path.stops`. */
export interface WritePathPosition {
  readonly path: WritePath;
  readonly at: number;
}

/** The number of recent writes whose paths are searched for the shown substep. */
const RECENT_WRITES = 4;

/** Returns the shown substep's position on a write's path. Returns undefined if it is on none, or while the run is playing. */
export function useWritePath({ frame, steps, at }: ShownSubstep): WritePathPosition | undefined {
  const session = useSession();
  const setup = useSetup();
  const head = useSessionState((state) => state.head);
  const isPlaying = useSessionState(isMoving);
  const isEmpty = steps.length === 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: new frames can extend a path.
  const paths = useMemo(
    () => (isPlaying || isEmpty ? [] : recentWritePaths(session, setup, frame)),
    [session, setup, frame, head, isPlaying, isEmpty],
  );
  for (const path of paths) {
    const stop = path.stops.findIndex((each) => each.frame === frame.number && each.at === at);
    if (stop >= 0) return { path, at: stop };
  }
  return undefined;
}

function recentWritePaths(session: Session, setup: ClusterSetup, frame: Frame): readonly WritePath[] {
  const writes = frame.calls.filter(({ op }) => op.type !== 'get').slice(-RECENT_WRITES);
  return writes.flatMap(({ call, askedIn }) => pathOfCall(session, setup, call, askedIn) ?? []);
}

function pathOfCall(session: Session, setup: ClusterSetup, call: number, askedIn: FrameNumber): WritePath | undefined {
  return writePathOf(insidesOf(session, setup), (number) => session.frame(number), askedIn, call);
}

export function useFollows(): boolean {
  return store.useValue(({ follows }) => follows);
}

export function follow(session: Session, follows: boolean): void {
  store.set(session, { follows });
}

export function goToStop(session: Session, { frame, node, at }: WritePathStop): void {
  session.chooseSubstep(frame, at);
  lookInside(session, node);
  session.seek(frame);
}

/**
 * Runs until the call ends or, if it already has, until the follower applies the entry, and then goes to the path's next stop. If that
 * does not happen, the session shows a notice that nothing was committed.
 */
async function runToNextStop(session: Session, setup: ClusterSetup, { call, entry, follower, stops }: WritePath): Promise<void> {
  const isPending = ({ calls }: Frame) => calls.some((each) => each.call === call && each.status === 'pending');
  const waits = isPending(session.frame(session.store.getState().cursor));
  const happens = (_previous: Frame, frame: Frame) => (waits ? !isPending(frame) : (frame.nodes[follower - 1]?.applied ?? entry) >= entry);
  await session.runUntil({ name: 'commit', happens });
  const next = pathOfCall(session, setup, call, stops[0]?.frame ?? 0)?.stops[stops.length];
  if (next !== undefined) goToStop(session, next);
}

/**
 * Returns the function with which the arrow keys and buttons move one substep, and registers it for the keys. It follows a write's path if
 * that is switched on. Otherwise it goes through the event's substeps and on to the adjacent event.
 */
export function useWalk({ frame, steps, at }: ShownSubstep, position: WritePathPosition | undefined): (by: 1 | -1) => boolean {
  const session = useSession();
  const setup = useSetup();
  const isRunningAhead = useRef(false);
  const moveAlongPath = (by: 1 | -1): boolean => {
    if (position === undefined || !store.get(session).follows) return false;
    const { path, at } = position;
    const stop = path.stops[at + by];
    if (stop !== undefined) goToStop(session, stop);
    else if (by < 0 || path.isComplete) return false;
    else {
      isRunningAhead.current = true;
      void runToNextStop(session, setup, path).finally(() => {
        isRunningAhead.current = false;
      });
    }
    return true;
  };
  const walk = (by: 1 | -1) => {
    if (isRunningAhead.current) return true;
    session.freeze();
    const next = at + by;
    if (moveAlongPath(by)) return true;
    if (next >= 0 && next < steps.length) session.chooseSubstep(frame.number, next);
    else if (by > 0) {
      session.chooseSubstep(frame.number + 1, 0);
      void session.next();
    } else {
      session.chooseSubstep(frame.number - 1, Number.MAX_SAFE_INTEGER);
      session.previous();
    }
    return true;
  };
  useEffect(() => walkWith(session, walk));
  return walk;
}

/** The shortest and the longest time for which a substep is shown during playback, in milliseconds. */
const SUBSTEP_MILLIS = { least: 120, most: 700 } as const;

/**
 * Advances through the event's substeps during playback. They share the real time that passed between the last two events. Returns true if
 * that is too short to show them one by one.
 */
export function usePlay({ frame, steps, at }: ShownSubstep): boolean {
  const session = useSession();
  const playing = useSessionState(isMoving);
  const last = useRef({ number: -1, time: 0, gap: 0 });
  if (last.current.number !== frame.number) {
    const time = performance.now();
    last.current = { number: frame.number, time, gap: time - last.current.time };
  }
  const share = last.current.gap / Math.max(1, steps.length);
  const isShort = playing && share < SUBSTEP_MILLIS.least;
  useEffect(() => {
    if (!playing || isShort || at >= steps.length - 1) return;
    const timer = setTimeout(() => session.chooseSubstep(frame.number, at + 1), Math.min(SUBSTEP_MILLIS.most, share));
    return () => clearTimeout(timer);
  }, [session, playing, isShort, at, steps.length, share, frame.number]);
  return isShort;
}
