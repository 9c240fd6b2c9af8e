/** Where a comparison stands: at its first difference, at its outcomes, or elsewhere. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Session } from '#session';
import { type Difference, type FrameNumber, mapPair, type Pair, type Side } from '#sim';
import type { ComparedOutcome } from '#view/compare';
import { useSessionState, useText } from '../session-context.tsx';
import type { OpenComparison } from '../state/comparison.ts';
import { useMoreDetail } from '../state/layout.ts';
import { useLesson } from '../state/open-lesson.ts';
import { scenesOf, useScenes } from '../state/scene.ts';
import { cursorOf, outcomeFrames, outcomesAt } from './outcomes.ts';
import { sideTitles } from './titles.ts';

export interface SidePosition {
  /** The step that the side narrates: the one shown, or else its latest stop. */
  readonly step: FrameNumber;
  /** The other side has moved last. */
  readonly isWaiting: boolean;
  readonly hasMarks: boolean;
}

export interface Position {
  /** Undefined during playback. */
  readonly sides: Pair<SidePosition> | undefined;
  /** Set at the first difference. */
  readonly difference: Difference | undefined;
  /** Set from the outcomes on, until the next key event. */
  readonly outcome: ComparedOutcome | undefined;
}

export function useTitles({ comparison, versus }: OpenComparison, isShort: boolean = false): Pair<string> {
  const text = useText();
  return useMemo(() => sideTitles(text, versus, comparison.sessions, isShort), [text, versus, comparison, isShort]);
}

/** Call it within the first run's session. During playback it renders again only when an outcome appears or goes. */
export function usePosition(open: OpenComparison): Position {
  const { comparison, alignment } = open;
  const { sessions } = comparison;
  const text = useText();
  const isDetailed = useMoreDetail();
  const { isAsking } = useLesson();
  useScenes();
  const playing = useSessionState((state) => state.playing);
  const outcomeKey = (): string => (isAsking ? '' : (outcomeFrames(comparison)?.join() ?? ''));
  const keyOf = (side: Side) => (): string => `${outcomeKey()} ${playing ? '' : cursorOf(sessions[side])}`;
  useStore(sessions[0].store, keyOf(0));
  useStore(sessions[1].store, keyOf(1));
  const key = outcomeKey();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key holds the frames, and `open` changes with the second run.
  const outcome = useMemo(() => {
    const frames = key === '' ? undefined : outcomeFrames(comparison);
    return frames && outcomesAt(open, frames, text);
  }, [open, key, text]);
  if (playing) return { sides: undefined, difference: undefined, outcome };
  const shown = mapPair(sessions, cursorOf);
  const order = comparison.isCurrent() ? alignment.order(shown) : 0;
  const difference = comparison.difference();
  const sides = mapPair(sessions, (session, side): SidePosition => {
    const isWaiting = side === 0 ? order < 0 : order > 0;
    if (outcome !== undefined) return { step: outcome.steps[side], isWaiting: false, hasMarks: true };
    const step = isWaiting && !isDetailed ? latestStop(session, shown[side]) : shown[side];
    return { step, isWaiting, hasMarks: step === shown[side] };
  });
  return { sides, difference: difference?.frames.join() === shown.join() ? difference : undefined, outcome };
}

function latestStop(session: Session, frame: FrameNumber): FrameNumber {
  const isScene = scenesOf(session).scenes.some((scene) => scene.frame === frame);
  return isScene || session.frame(frame).manual !== undefined ? frame : session.keyEvents().stopBefore(frame + 1) || frame;
}
