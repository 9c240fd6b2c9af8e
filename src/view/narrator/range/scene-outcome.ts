/** Decides which steps tell the result of a scene of commands. */
import { type FrameNumber, impasseOf } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import { hasOutcomes } from '../../summary/summary.ts';
import { type CommandScene, commandScenesOf } from './command-scenes.ts';
import type { Outcome } from './outcome.ts';
import { isFinalOutcome, outcomeAt } from './outcome-at.ts';

/**
 * Like `outcomeAt`, but an outcome after the user's commands covers only its scene. A scene that has not settled is told just before the
 * next command. One that has settled is also told between the idle rounds that follow, because a link can open at any step.
 */
export function toldOutcomeAt(run: NarratedRun, step: FrameNumber, isDetailed: boolean = false): Outcome | undefined {
  const scenes = hasOutcomes(run.setup()) ? commandScenesOf(run) : undefined;
  const scene = scenes?.at(step);
  if (scenes === undefined || scenes.all().length === 0) return outcomeAt(run, step);
  if (scene === undefined) return beforeCommands(outcomeAt(run, step));
  if (run.scenes?.some(({ frame, name }) => frame === step && name !== '')) return undefined;
  if (isFinalOutcome(run, run.frame(step)) || (step === scene.end && scenes.stepOf(scene) === step)) return sceneOutcome(run, scene, step);
  const events = run.keyEvents();
  let stop = events.stopBefore(step + 1);
  // A node that is cut off keeps starting elections, which change nothing about the outcome.
  const isFutile = (at: FrameNumber): boolean =>
    events.at(at)?.kind === 'candidate' && run.frame(at).flights.every(({ sentIn, status }) => sentIn !== at || status === 'lost');
  while (stop > scene.start && isFutile(stop)) stop = events.stopBefore(stop);
  const isRoutine = !isDetailed && events.at(step) === undefined && events.isIdleRound(stop);
  if (isRoutine && stop >= scene.start && isFinalOutcome(run, run.frame(stop))) return sceneOutcome(run, scene, stop);
  // An impasse never settles, but once it has been told, it says more than a routine event.
  const isTold = !isDetailed && events.at(step) === undefined && (scenes.stepOf(scene) ?? step) < step;
  return isTold && impasseOf(run.frame(step), run.setup()) !== undefined ? sceneOutcome(run, scene, step) : outcomeAt(run, step);
}

/** Commands will follow without the user's help, so the outcome neither offers a remedy nor promises that the leader stays. */
function beforeCommands(outcome: Outcome | undefined): Outcome | undefined {
  if (outcome?.state === undefined) return outcome;
  const { state } = outcome;
  return { ...outcome, state: state.type === 'healthy' ? { ...state, stays: false } : { ...state, remedy: undefined } };
}

/** The latest outcome of each scene. Its identity lets the steps of one idle round share their findings. */
const LATEST = new WeakMap<CommandScene, Outcome>();

/** Returns what a scene has brought about up to the step `to`. */
export function sceneOutcome(run: NarratedRun, scene: CommandScene, to: FrameNumber): Outcome {
  const latest = LATEST.get(scene);
  if (latest?.to === to && latest.scene?.isLast === (scene.end === undefined)) return latest;
  const isFinal = isFinalOutcome(run, run.frame(to));
  const scenes = commandScenesOf(run);
  const previous = scenes?.all()[scene.position - 1];
  const outcome = {
    previousStep: previous && scenes?.stepOf(previous),
    from: scene.start - 1,
    to,
    state: isFinal ? outcomeAt(run, to)?.state : undefined,
    scene: { isLast: scene.end === undefined, isInterrupted: !isFinal && to === scene.end },
  };
  LATEST.set(scene, outcome);
  return outcome;
}
