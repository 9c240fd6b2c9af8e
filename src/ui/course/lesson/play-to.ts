/** Plays a lesson's run from one scene to the next. */
import { COURSE, type CourseRun, PRESETS } from '#scenario';
import { isSameRun, type Session } from '#session';
import type { FrameNumber } from '#sim';
import { highestTerm, REPETITION, skipTo } from '../../stage/skip/skip.ts';
import { comparisonState, cursorOf } from '../../state/comparison/comparison.ts';

/** Seconds in which the run comes from one step to the next. */
const PLAYED_IN = 4;
/** Simulated microseconds per second. Decisions can be one disk write apart, which must not take that long. */
const SLOWEST_WITH_DECISIONS = 8_000;

/**
 * Plays to a frame at an even pace. In a user's own lesson it skips repetition, and does not stop at a violation on the way.
 * With reduced motion it jumps to the frame, and resolves on arrival.
 */
export async function playTo(session: Session, run: CourseRun, frame: FrameNumber): Promise<void> {
  const { frames, steps } = run;
  const cursor = cursorOf(session);
  // An author may put a scene before one that happens earlier.
  if (frame <= cursor) return session.runTo(frame);
  const passesViolations = isUsersOwn(run) && comparisonState.get(session).open?.rule === undefined;
  const isSameAsBefore = (): boolean => isSameRun(run.scenario, session.scenario());
  const isHeldUp = (since: number): boolean =>
    passesViolations && cursorOf(session) < frame && progressOf(session) > since && isSameAsBefore() && restsAtViolation(session);
  const jump = async (): Promise<void> => {
    const since = progressOf(session);
    await session.runTo(frame);
    if (isHeldUp(since)) await jump();
  };
  const played = lastPlayedStep(run, cursor, frame);
  const skipped = played < frame ? frames[frame] : undefined;
  if (skipped !== undefined && played === cursor) return skipTo(session, skipped, jump);
  // A chapter's figure may stop just after the file's last step.
  const evenSpeed = (((frames[played] ?? frames.at(-1))?.time ?? 0) - session.now()) / PLAYED_IN;
  const speed = steps.some(({ question }) => question?.decision) ? Math.max(evenSpeed, SLOWEST_WITH_DECISIONS) : evenSpeed;
  const play = (): void => {
    const since = progressOf(session);
    // Playing also starts the nodes' workers and databases.
    session.play(frame, { speed });
    const unsubscribe = session.store.subscribe((state) => {
      if (state.playing && (skipped === undefined || state.cursor < played)) return;
      unsubscribe();
      // The user's Pause and steps set `isStepping`, and a violation does not.
      if (!state.playing) void session.idle().then(() => !session.store.getState().isStepping && isHeldUp(since) && play());
      else if (skipped !== undefined && isSameAsBefore()) queueMicrotask(() => void skipTo(session, skipped, jump));
    });
  };
  if (!matchMedia('(prefers-reduced-motion: reduce)').matches) return play();
  session.play(frame, { speed });
  return jump();
}

function isUsersOwn({ of: { source } }: CourseRun): boolean {
  return source !== undefined && ![...COURSE, ...PRESETS].some(({ text }) => text === source);
}

function bothRuns(session: Session): readonly Session[] {
  return comparisonState.get(session).open?.comparison.sessions ?? [session];
}

/** Returns a number that grows when either run of a comparison moves forwards. */
function progressOf(session: Session): number {
  return bothRuns(session).reduce((sum, each) => sum + cursorOf(each), 0);
}

function restsAtViolation(session: Session): boolean {
  const showsViolation = (each: Session): boolean => each.frame(cursorOf(each)).violations.some(({ frame }) => frame === cursorOf(each));
  return !session.store.getState().playing && bothRuns(session).some(showsViolation);
}

/** Returns the step up to which the way between two steps is played. The rest of it is skipped. */
export function lastPlayedStep(run: CourseRun, from: FrameNumber, to: FrameNumber): FrameNumber {
  const { frames, steps } = run;
  const termAt = (step: FrameNumber): number => highestTerm(frames[step]);
  const repeats = to - from > REPETITION.any || (to - from > REPETITION.steps && termAt(to) - termAt(from) >= REPETITION.terms);
  // In a built-in run, the repetition can be what its author wants to show.
  if (!repeats || !isUsersOwn(run)) return to;
  const hasShownElection = termAt(from) > termAt(steps[0]?.frame ?? from);
  if (hasShownElection || termAt(to) === termAt(from)) return from;
  // The first election ends with its winner, or when the next one begins.
  const term = termAt(from) + 1;
  const end = frames.findIndex(
    (frame) => highestTerm(frame) > term || frame.nodes.some((node) => node.term === term && node.state === 'StateLeader'),
  );
  return end > from && end - from <= REPETITION.any ? Math.min(end, to) : from;
}
