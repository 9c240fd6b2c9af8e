/** The wrong parts of the first try at each decision of an opened lesson. They are not stored, so a reload leaves only the decision's kind. */
import type { ActionPart } from '#scenario';
import type { OpenLesson } from '../../../state/open-lesson.ts';

const mistakes = new WeakMap<OpenLesson, Readonly<Record<number, readonly ActionPart[]>>>();

export function keepMistake(of: OpenLesson, step: number, parts: readonly ActionPart[]): void {
  mistakes.set(of, { ...mistakes.get(of), [step]: parts });
}

export function mistakeKept(of: OpenLesson, step: number): readonly ActionPart[] {
  return mistakes.get(of)?.[step] ?? [];
}
