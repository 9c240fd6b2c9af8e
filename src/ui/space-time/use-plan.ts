/** What the diagram is drawn from, kept up with the run: one index a session, one axis for each choice of events. */

import { useMemo } from 'react';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { messageLabel } from '#view/frame';
import type { AxisIndex, LaneChoice, SpaceTimePlan } from '#view/space-time';
import { chooseLanes, EMPTY_AXIS, extendAxis, extendSpaceTime, leastAcross, nothingDrawn } from '#view/space-time';
import { extendRunIndex } from '#view/timeline';
import { alongRun } from '../along-run.ts';
import { useFrame, useSession, useSessionState, useSetup, useText } from '../session-context.tsx';
import { useHeartbeats } from '../state/heartbeats.ts';
import { useIsAsking } from '../state/open-lesson.ts';
import { useRunIndex } from '../state/run-index.ts';
import { useOptions } from './options.ts';

const useSpaceTimeIndex = alongRun(extendSpaceTime);
const axes = new WeakMap<Session, { told: AxisIndex; all: AxisIndex }>();

function extendKept(session: Session, shown: readonly FrameNumber[], all: boolean): AxisIndex {
  const kept = axes.get(session) ?? { told: EMPTY_AXIS, all: EMPTY_AXIS };
  const grown = extendAxis(all ? kept.all : kept.told, shown, (number) => session.frame(number));
  axes.set(session, all ? { ...kept, all: grown } : { ...kept, told: grown });
  return grown;
}

/** 0, 1, 2, …; grown as far as any run. */
const EVERY: FrameNumber[] = [];

function everyFrame(last: FrameNumber): readonly FrameNumber[] {
  while (EVERY.length <= last) EVERY.push(EVERY.length);
  return EVERY.length === last + 1 ? EVERY : EVERY.slice(0, last + 1);
}

/** Returns the indexes of the whole run or, while a lesson asks a question, of the run up to the current frame. */
function useIndexes() {
  const session = useSession();
  const isAsking = useIsAsking();
  const last = useSessionState(({ cursor }) => (isAsking ? session.frame(cursor) : undefined));
  const whole = { index: useSpaceTimeIndex(), run: useRunIndex(), last };
  const past = useMemo(() => {
    if (last === undefined) return undefined;
    const frameAt = (number: FrameNumber) => session.frame(number);
    return { index: extendSpaceTime(undefined, frameAt, last.number), run: extendRunIndex(undefined, frameAt, last.number), last };
  }, [session, last]);
  return past ?? whole;
}

/** `room`: pixels across that there are; lanes that need more get it, and scroll. */
export function usePlan(down: boolean, room: number): SpaceTimePlan {
  const session = useSession();
  const text = useText();
  const { spaceTime } = text;
  const { index, run, last } = useIndexes();
  const hidesFuture = last !== undefined;
  const { tick } = useSetup().logs ?? spaceTime;
  const { mode, zoom } = useOptions();
  const [heartbeats] = useHeartbeats();
  const choice = useLanes();
  const across = Math.max(room, leastAcross(down, choice));
  const axisIndex = useMemo(
    () => extendKept(session, heartbeats ? everyFrame(index.last.number) : run.told, heartbeats),
    [session, heartbeats, index, run],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: where things stand depends on all of these, and on nothing else.
  const drawn = useMemo(nothingDrawn, [mode, zoom, choice, down, across, heartbeats, last, text]);
  return useMemo(
    () => ({
      index,
      lanes: run.lanes,
      axis: { index: axisIndex, mode, zoom },
      choice,
      frameAt: (number) => session.frame(number),
      down,
      across,
      heartbeats,
      gapText: spaceTime.gap,
      messageLabel: (message) => messageLabel(message, text),
      millis: tick,
      drawn,
      hidesFuture,
    }),
    [session, text, spaceTime, tick, index, run, axisIndex, mode, zoom, choice, down, across, heartbeats, drawn, hidesFuture],
  );
}

/** The same object while the choice stays the same. */
function useLanes(): LaneChoice {
  const frame = useFrame();
  const selection = useSessionState((state) => state.selection);
  const wanted = selection?.type === 'node' || selection?.type === 'entry' ? selection.node : 0;
  const choice = chooseLanes(frame, wanted > 0 ? [wanted] : []);
  const key = `${choice.nodes.join()}|${choice.folded.join()}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key says all of the choice.
  return useMemo(() => choice, [key]);
}
