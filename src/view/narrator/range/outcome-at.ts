/** Decides which steps state an outcome. It reads only the scenes and the frames up to the step. */
import { type Frame, type FrameNumber, leaderOf, paceOf, type VirtualTime } from '#sim';
import type { NarratedRun, Scene } from '../../step/run.ts';
import { hasOutcomes, lastCommandAt } from '../../summary/summary.ts';
import type { Outcome } from './outcome.ts';
import { settledStateAt } from './settled.ts';

/** A run that has not settled gets its summary this many minimum election timeouts after its last command, and again at each multiple. */
const DEADLINE_TIMEOUTS = 40;
/** Playback shows an outcome for at most this many stops after its step. */
const STANDING_STOPS = 24;

export function deadlineOf(run: NarratedRun): VirtualTime {
  return DEADLINE_TIMEOUTS * paceOf(run.setup()).election;
}

/** Returns the step after which the outcome of a step begins: the last scene before it, or the start. */
export function outcomeStart(run: NarratedRun, number: FrameNumber): FrameNumber {
  const { changedSlideAt = 0 } = run;
  const scene = run.scenes?.findLast((each) => each.frame < number && isAuthored(run, each))?.frame ?? 0;
  return Math.max(scene, changedSlideAt < number ? changedSlideAt : 0);
}

/** A bookmark among the user's own commands only names its step. */
function isAuthored({ ownCommands }: NarratedRun, { frame }: Scene): boolean {
  return ownCommands === undefined || frame <= ownCommands.after;
}

/** Returns undefined unless the step states an outcome. None does up to an author's last scene. */
export function outcomeAt(run: NarratedRun, number: FrameNumber): Outcome | undefined {
  const isBeforeScene = run.scenes?.some((scene) => scene.frame >= number && isAuthored(run, scene)) === true;
  if (run.hidesOutcomes === true || isBeforeScene || !hasOutcomes(run.setup())) return undefined;
  const frame = run.frame(number);
  const state = settledStateAt(run, frame);
  const isUnsafe = frame.violations.length > 0;
  const isFirstViolation = isUnsafe && run.frame(number - 1).violations.length === 0;
  const isDue = isFirstViolation || frame.manual === 'at-limit' || isDeadline(run, frame);
  const isFinal = state !== undefined && state.isInterim !== true;
  if (!isDue && (isUnsafe ? !isFinal : state === undefined)) return undefined;
  return { from: outcomeStart(run, number), to: number, state: isUnsafe || (isDue && !isFinal) ? undefined : state };
}

/** True at the first stop at or after a deadline. */
export function isDeadline(run: NarratedRun, { number, time, manual }: Frame): boolean {
  const events = run.keyEvents();
  const deadline = deadlineOf(run);
  if (manual !== undefined || time < deadline || events.stopBefore(number + 1) !== number) return false;
  const start = run.frame(Math.max(lastCommandAt(run, number), outcomeStart(run, number))).time;
  const passed = (at: VirtualTime): number => Math.max(0, Math.floor((at - start) / deadline));
  return passed(time) > passed(run.frame(events.stopBefore(number)).time);
}

/**
 * Returns the recent step whose outcome playback shows at a step; undefined if there is none. A settled state counts only if playback
 * has nothing else to announce, which `isQuiet` says.
 */
export function recentOutcomeStep(run: NarratedRun, number: FrameNumber, isQuiet: boolean): FrameNumber | undefined {
  if (run.hidesOutcomes === true || !hasOutcomes(run.setup())) return undefined;
  const now = run.frame(number);
  if (!isQuiet && now.time < deadlineOf(run)) return undefined;
  const events = run.keyEvents();
  const command = lastCommandAt(run, number);
  let stop = events.stopBefore(number + 1);
  for (let count = 0; count < STANDING_STOPS && stop >= command && stop > 0; count += 1) {
    const frame = run.frame(stop);
    if (leaderOf(frame)?.term !== leaderOf(now)?.term) return undefined;
    if ((isQuiet || isDeadline(run, frame)) && isFinalOutcome(run, frame)) return stop;
    stop = events.stopBefore(stop);
  }
  return undefined;
}

const FINAL = new WeakMap<NarratedRun, WeakMap<Frame, boolean>>();

/** True if the step states an outcome, other than a failed election after which the run goes on by itself. */
export function isFinalOutcome(run: NarratedRun, frame: Frame): boolean {
  const known = FINAL.get(run) ?? new WeakMap<Frame, boolean>();
  FINAL.set(run, known);
  let isFinal = known.get(frame);
  if (isFinal === undefined) {
    const outcome = outcomeAt(run, frame.number);
    isFinal = outcome !== undefined && outcome.state?.isInterim !== true;
    known.set(frame, isFinal);
  }
  return isFinal;
}
