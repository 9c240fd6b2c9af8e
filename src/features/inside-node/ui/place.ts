/** Where somebody is among the substeps of the event shown: all steps, the one shown, and how to go on. */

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

/** While `follows` is set, the next step of a write may be in another node. */
const store = sessionState({ follows: true });

/** Renders again until the copy of the run has reached the frame. */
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
  readonly at: number;
  /** A scene opens at this substep. */
  readonly isScene: boolean;
}

/** Steps that end an event without changing what a scene is about, unless the node counts its own vote in them. */
const FOLLOW_UPS: readonly Substep['kind'][] = ['ready', 'advance', 'flush'];

/** The event shown as this node sees it: without steps, if it is another's. */
export function useShown(node: NodeId): ShownSubstep {
  const event = useEventInside(useFrame(), node);
  const { frame, steps } = event;
  const place = useSessionState(({ substep }) => substep);
  const led = useLed();
  // A scene's note describes the outcome of its event. Only an opening scene that can be walked through starts at the first step.
  const isWatched = useIsWatched();
  const scene = useScenes().scenes.findIndex((each) => each.frame === frame.number);
  const initial =
    scene > 0 || isWatched
      ? Math.max(
          0,
          steps.findLastIndex(({ kind, facts }) => !FOLLOW_UPS.includes(kind) || facts.some(({ type }) => type === 'VoteReceived')),
        )
      : 0;
  const wanted = led === undefined ? (place?.frame === frame.number ? place.at : initial) : stepOf(steps, led);
  const at = Math.min(wanted, Math.max(0, steps.length - 1));
  const session = useSession();
  const isBeyondLast = place?.frame === frame.number && steps.length > 0 && event.reading !== undefined && place.at >= steps.length;
  // The address names the substep, so "the last" becomes its number.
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

/** The write that the step shown belongs to, and which of its stops that is. */
export interface WritePathPosition {
  readonly path: WritePath;
  readonly at: number;
}

/** Writes that are looked at: the newest ones. */
const NEWEST = 4;

/** Undefined: the step belongs to no write, or time flows. */
export function useWritePath({ frame, steps, at }: ShownSubstep): WritePathPosition | undefined {
  const session = useSession();
  const setup = useSetup();
  const head = useSessionState((state) => state.head);
  const isPlaying = useSessionState(isMoving);
  const isEmpty = steps.length === 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: more frames make a way longer.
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
  const writes = frame.calls.filter(({ op }) => op.type !== 'get').slice(-NEWEST);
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

/** Plays on until the write gets further, and goes there. Where it does not, a notice says that nothing was committed. */
async function runOn(session: Session, setup: ClusterSetup, { call, entry, follower, stops }: WritePath): Promise<void> {
  const isPending = ({ calls }: Frame) => calls.some((each) => each.call === call && each.status === 'pending');
  const waits = isPending(session.frame(session.store.getState().cursor));
  const happens = (_previous: Frame, frame: Frame) => (waits ? !isPending(frame) : (frame.nodes[follower - 1]?.applied ?? entry) >= entry);
  await session.runUntil({ name: 'commit', happens });
  const next = pathOfCall(session, setup, call, stops[0]?.frame ?? 0)?.stops[stops.length];
  if (next !== undefined) goToStop(session, next);
}

/** Arrow keys and buttons: to the next substep, and from the last to the next event; or along the way of a write. */
export function useWalk({ frame, steps, at }: ShownSubstep, position: WritePathPosition | undefined): (by: 1 | -1) => boolean {
  const session = useSession();
  const setup = useSetup();
  const isRunningAhead = useRef(false);
  const along = (by: 1 | -1): boolean => {
    if (position === undefined || !store.get(session).follows) return false;
    const { path, at } = position;
    const stop = path.stops[at + by];
    if (stop !== undefined) goToStop(session, stop);
    else if (by < 0 || path.isComplete) return false;
    else {
      isRunningAhead.current = true;
      void runOn(session, setup, path).finally(() => {
        isRunningAhead.current = false;
      });
    }
    return true;
  };
  const walk = (by: 1 | -1) => {
    if (isRunningAhead.current) return true;
    session.freeze();
    const next = at + by;
    if (along(by)) return true;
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

/** Milliseconds that a substep is shown while time flows. */
const PACE = { least: 120, most: 700 } as const;

/** While time flows the steps of an event share the time until the next one. True: there is too little, and its way is shown as a whole. */
export function usePlay({ frame, steps, at }: ShownSubstep): boolean {
  const session = useSession();
  const playing = useSessionState(isMoving);
  const last = useRef({ number: -1, time: 0, gap: 0 });
  if (last.current.number !== frame.number) {
    const time = performance.now();
    last.current = { number: frame.number, time, gap: time - last.current.time };
  }
  const share = last.current.gap / Math.max(1, steps.length);
  const isShort = playing && share < PACE.least;
  useEffect(() => {
    if (!playing || isShort || at >= steps.length - 1) return;
    const timer = setTimeout(() => session.chooseSubstep(frame.number, at + 1), Math.min(PACE.most, share));
    return () => clearTimeout(timer);
  }, [session, playing, isShort, at, steps.length, share, frame.number]);
  return isShort;
}
