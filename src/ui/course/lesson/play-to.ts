/** Plays a lesson's run from one scene to the next. */
import { COURSE, type CourseRun, PRESETS } from '#scenario';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { highestTerm, REPETITION, skipTo } from '../../stage/skip/skip.ts';

/** Seconds in which the run comes from one step to the next. */
const PLAYED_IN = 4;
/** Simulated microseconds per second. Decisions can be one disk write apart, which must not take that long. */
const SLOWEST_WITH_DECISIONS = 8_000;

/** Plays to a frame at an even pace, but skips repetition. With reduced motion it jumps there, and resolves on arrival. */
export async function playTo(session: Session, run: CourseRun, frame: FrameNumber): Promise<void> {
  const { frames, steps } = run;
  const { cursor } = session.store.getState();
  // An author may put a scene before one that happens earlier.
  if (frame <= cursor) return session.runTo(frame);
  const played = lastPlayedStep(run, cursor, frame);
  const skipped = played < frame ? frames[frame] : undefined;
  if (skipped !== undefined && played === cursor) return skipTo(session, skipped);
  // A chapter's figure may stop just after the file's last step.
  const evenSpeed = (((frames[played] ?? frames.at(-1))?.time ?? 0) - session.now()) / PLAYED_IN;
  const speed = steps.some(({ question }) => question?.decision) ? Math.max(evenSpeed, SLOWEST_WITH_DECISIONS) : evenSpeed;
  // Playing also starts the nodes' workers and databases.
  session.play(frame, { speed });
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return session.runTo(frame);
  if (skipped === undefined) return;
  const unsubscribe = session.store.subscribe((state) => {
    if (state.playing && state.cursor < played) return;
    unsubscribe();
    if (state.playing) queueMicrotask(() => void skipTo(session, skipped));
  });
}

/** Returns the step up to which the way between two steps is played. The rest of it is skipped. */
export function lastPlayedStep({ frames, steps, of }: CourseRun, from: FrameNumber, to: FrameNumber): FrameNumber {
  const termAt = (step: FrameNumber): number => highestTerm(frames[step]);
  const repeats = to - from > REPETITION.any || (to - from > REPETITION.steps && termAt(to) - termAt(from) >= REPETITION.terms);
  // In a built-in run, the repetition can be what its author wants to show.
  if (!repeats || of.source === undefined || [...COURSE, ...PRESETS].some(({ text }) => text === of.source)) return to;
  const hasShownElection = termAt(from) > termAt(steps[0]?.frame ?? from);
  if (hasShownElection || termAt(to) === termAt(from)) return from;
  // The first election ends with its winner, or when the next one begins.
  const term = termAt(from) + 1;
  const end = frames.findIndex(
    (frame) => highestTerm(frame) > term || frame.nodes.some((node) => node.term === term && node.state === 'StateLeader'),
  );
  return end > from && end - from <= REPETITION.any ? Math.min(end, to) : from;
}
