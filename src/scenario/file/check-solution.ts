/** Checks that the steps after a challenge's `start` solve it, with the stated number of commands. */
import type { Frame, FrameNumber } from '#sim';
import type { Act } from '../scenario.ts';
import { type CourseHead, GoalWatch } from './lesson.ts';
import { LossWatch } from './loss.ts';
import { Trouble } from './run-state.ts';

/** `solution` has the commands after frame `from`. Throws a Trouble if they do not solve the challenge. */
export function checkSolution(course: CourseHead, frames: readonly Frame[], from: FrameNumber, solution: readonly Act[]): void {
  const { reached, best } = course;
  if (reached === undefined) return;
  const frameAt = (number: FrameNumber): Frame => frames[number] as Frame;
  const end = new GoalWatch(reached, from).look(frameAt, frames.length - 1);
  if (end === undefined) throw new Trouble('not-reached', '', reached.line);
  const loss = new LossWatch(course, from).look(frameAt, end - 1);
  if (loss !== undefined) throw new Trouble('solution-lost', '', loss.line);
  const needed = solution.filter(({ after }) => after < end).length;
  if (needed === 0 || (best !== undefined && needed !== best)) throw new Trouble('other-best', `${needed}`, reached.line);
}
