/** Where a comparison stands: at its first difference, at its harm, at its outcomes, or elsewhere. */

import { useMemo } from 'react';
import { useStore } from 'zustand';
import { adjacentScene, type RuleScene } from '#scenario';
import type { ComparedHarm, Session } from '#session';
import { type Difference, type FrameNumber, mapPair, type Pair, type Side } from '#sim';
import type { ComparedOutcome } from '#view/compare';
import { useSessionState, useText } from '../session-context.tsx';
import type { OpenComparison } from '../state/comparison/comparison.ts';
import { cursorOf, isBeforeDecision } from '../state/comparison/comparison.ts';
import { sideTitles } from '../state/comparison/side-titles.ts';
import { useMoreDetail } from '../state/layout.ts';
import { scenesOf, useScenes } from '../state/scenes/scene.ts';
import { useStageScene } from '../state/stage-scene.ts';
import { outcomeFrames, outcomesAt } from './outcomes.ts';

export interface SidePosition {
  /** The step that the side narrates: the one shown, or else its latest stop. */
  readonly step: FrameNumber;
  /** The other side has moved last. */
  readonly isWaiting: boolean;
  /** The first difference is an event of the other run alone, so this side has nothing to narrate. */
  readonly isIdle: boolean;
  readonly hasMarks: boolean;
}

export interface StoryPosition {
  /** Undefined between two scenes, and during playback. */
  readonly scene: RuleScene | undefined;
  /** Set while the story plays to this scene. */
  readonly destination: RuleScene | undefined;
  /** The scene whose words are shown: the current one, or the one from which the story is playing. */
  readonly told: RuleScene | undefined;
  readonly isBeforeDecision: boolean;
  readonly isBeforeHarm: boolean;
  /** One stage stands for both runs. */
  readonly isShared: boolean;
}

export interface Position {
  /** Set if the comparison tells the story of a rule. */
  readonly story: StoryPosition | undefined;
  /** Undefined during playback. */
  readonly sides: Pair<SidePosition> | undefined;
  /** Set at the first difference. */
  readonly difference: Difference | undefined;
  /** Set at the harm. */
  readonly harm: ComparedHarm | undefined;
  /** Set at the harm, and from the outcomes on until the next key event. */
  readonly outcome: ComparedOutcome | undefined;
}

/** Call it within the first run's session. Before a story's decision, the sides' names would give the rule away. */
export function useTitles(open: OpenComparison, isShort: boolean = false): Pair<string> {
  const { comparison, versus, rule } = open;
  const text = useText();
  // A step of either run can pass the decision.
  useStore(comparison.sessions[1].store, () => isBeforeDecision(open));
  const isUnnamed = useSessionState(() => isBeforeDecision(open));
  return useMemo(() => {
    if (isUnnamed) return mapPair(['A', 'B'], text.compare.unnamedSide);
    return rule?.[text.language].sides ?? sideTitles(text, versus, comparison.sessions, isShort);
  }, [text, versus, rule, comparison, isShort, isUnnamed]);
}

/** Call it within the first run's session. During playback it renders again only when an outcome appears or goes. */
export function usePosition(open: OpenComparison): Position {
  const { comparison, alignment, rule } = open;
  const { sessions } = comparison;
  const text = useText();
  const isDetailed = useMoreDetail();
  const { isAsking } = useStageScene();
  useScenes();
  const playing = useSessionState((state) => state.playing);
  const shownHarm = (): ComparedHarm | undefined => {
    const harm = playing || isAsking ? undefined : comparison.harm();
    return harm?.frames.join() === mapPair(sessions, cursorOf).join() ? harm : undefined;
  };
  // A rule's sentences hold only at its harm.
  const statedFrames = (): Pair<FrameNumber> | undefined =>
    shownHarm()?.frames ?? (isAsking || rule ? undefined : outcomeFrames(comparison));
  const keyOf = (side: Side) => (): string =>
    `${statedFrames()} ${isBeforeDecision(open)} ${comparison.destination()?.kind} ${isBeforeHarm(open)} ${playing ? '' : cursorOf(sessions[side])}`;
  useStore(sessions[0].store, keyOf(0));
  useStore(sessions[1].store, keyOf(1));
  const frames = statedFrames();
  const outcome = frames && outcomesAt(open, frames, text);
  const story = storyPosition(open, playing);
  if (playing) return { story, sides: undefined, difference: undefined, harm: undefined, outcome };
  const shown = mapPair(sessions, cursorOf);
  const order = comparison.isCurrent() ? alignment.order(shown) : 0;
  const first = comparison.difference();
  const difference = first?.frames.join() === shown.join() ? first : undefined;
  const harm = shownHarm();
  const sides = mapPair(sessions, (session, side): SidePosition => {
    if (outcome !== undefined) return { step: outcome.steps[side], isWaiting: false, isIdle: false, hasMarks: harm === undefined };
    const isWaiting = side === 0 ? order < 0 : order > 0;
    const isIdle = difference !== undefined && hasNoPart(open, difference, side);
    const step = isWaiting && !isDetailed && difference === undefined ? latestStop(session, shown[side]) : shown[side];
    return { step, isWaiting, isIdle, hasMarks: step === shown[side] && !isIdle };
  });
  return { story, sides, difference, harm, outcome };
}

function storyPosition(open: OpenComparison, isPlaying: boolean): StoryPosition | undefined {
  const { story, comparison } = open;
  if (story === undefined) return undefined;
  const scene = isPlaying ? undefined : comparison.scene();
  const destination = comparison.destination();
  const isBefore = isBeforeDecision(open);
  return {
    scene,
    destination,
    told: destination === undefined ? scene : adjacentScene(story, destination.frames, -1),
    isBeforeDecision: isBefore,
    isBeforeHarm: isBeforeHarm(open),
    isShared: isBefore && story[0]?.isShared === true,
  };
}

function isBeforeHarm({ comparison }: OpenComparison): boolean {
  return (comparison.destination() ?? comparison.adjacentScene(1)) !== undefined;
}

/** Returns true if the side's latest event has nothing to do with the difference. */
function hasNoPart(open: OpenComparison, { frames, node }: Difference, side: Side): boolean {
  if (isAtOmission(open, frames)) return side === 1;
  const { event } = open.comparison.sessions[side].frame(frames[side]);
  return node !== 0 && !('node' in event && event.node === node);
}

/** Returns true if the first run shows the command that the second leaves out. */
export function isAtOmission({ versus, transfer }: OpenComparison, frames: Pair<FrameNumber>): boolean {
  return versus.type === 'without' && transfer?.commands[versus.position]?.sourceFrame === frames[0];
}

function latestStop(session: Session, frame: FrameNumber): FrameNumber {
  const isScene = scenesOf(session).scenes.some((scene) => scene.frame === frame);
  return isScene || session.frame(frame).manual !== undefined ? frame : session.keyEvents().stopBefore(frame + 1) || frame;
}
