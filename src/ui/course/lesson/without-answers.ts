/** Decides what is shown of a run while its answers are hidden: in the handout, its slides, and an assignment. */
import type { LessonStep } from '#scenario';

export interface PrintedRun {
  /** One for each scene of the run; undefined if the scene is left out. */
  readonly scenes: readonly (PrintedScene | undefined)[];
  /** The number of questions that are left out. */
  readonly omitted: number;
  /** False if the run has a question, which anything that follows the run could answer. */
  readonly isWhole: boolean;
}

export interface PrintedScene extends LessonStep {
  /** Only the question is printed. The scene's text and the marks of its picture may answer the question before it. */
  readonly isBare?: true;
}

/** Removes the title and the note of a scene if they may answer its question. */
export function withoutTellingText(step: LessonStep): LessonStep {
  return step.mayTellAnswer ? { ...step, name: '', note: '' } : step;
}

/**
 * A run ends at the step of its first question, because any later picture, text or question could reveal the answer.
 * The scenes before that question are whole, and other questions at the same step stay.
 */
export function withoutAnswers(steps: readonly LessonStep[]): PrintedRun {
  const first = steps.findIndex(({ question }) => question !== undefined);
  const scenes = steps.map((step, at): PrintedScene | undefined => {
    if (first < 0 || at <= first) return withoutTellingText(step);
    const { frame, question } = step;
    const isAtSameStep = question !== undefined && question.frame === steps[first]?.question?.frame;
    return isAtSameStep ? { frame, question, name: '', note: '', isBare: true } : undefined;
  });
  return { scenes, omitted: steps.filter(({ question }, at) => question && scenes[at] === undefined).length, isWhole: first < 0 };
}
