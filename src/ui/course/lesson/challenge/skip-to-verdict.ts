/** Skips the time for which a challenge's goal must be held. */
import { type CourseHead, GoalWatch, LossWatch } from '#scenario';
import type { Session } from '#session';
import type { Frame, FrameNumber } from '#sim';

/** Microseconds. The verdict comes with the first event after the goal's time, and that event may be a long timeout. */
const WAIT_FOR_EVENT = 60_000_000;

/** Goes to the step at which the attempt is solved or lost, or at which the goal stops holding. The player took over at `start`. */
export async function skipToVerdict(session: Session, course: CourseHead, start: FrameNumber): Promise<void> {
  if (course.reached === undefined) return;
  const goal = new GoalWatch(course.reached, start);
  const losses = new LossWatch(course, start);
  const frameAt = (number: FrameNumber): Frame => session.frame(number);
  const isDecided = ({ number }: Frame): boolean =>
    goal.look(frameAt, number) !== undefined || goal.progress.met.includes(false) || losses.look(frameAt, number) !== undefined;
  await session.runUntil({
    name: 'outcome',
    happens: (_previous, frame) => isDecided(frame),
    within: course.reached.micros + WAIT_FOR_EVENT,
  });
}
