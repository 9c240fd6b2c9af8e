/** Chooses what a handout prints of a lesson's scenes. */
import type { LessonStep } from '#scenario';

/**
 * Returns each scene as it is printed, or undefined if it is left out. Any scene after a question can reveal its answer, so without
 * answers only the later questions remain, without the titles and texts of their scenes.
 */
export function printedScenes(steps: readonly LessonStep[], hasAnswers: boolean): readonly (LessonStep | undefined)[] {
  const firstQuestion = steps.findIndex(({ question }) => question !== undefined);
  if (hasAnswers || firstQuestion < 0) return steps;
  return steps.map((step, at) => (at <= firstQuestion ? step : step.question && { ...step, name: '', note: '' }));
}
