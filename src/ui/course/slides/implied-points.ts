/**
 * Keeps the slides of users' scenes from before 1.1, when `point` could not name progress and the scene's words chose whether it is shown.
 * Lesson 5 is the only built-in file that depends on this, because its text is part of the released homework.
 */
import type { SlideScene } from './slide-layout.ts';

/** The leader's progress table, and the consistency check that updates it. */
const PROGRESS =
  /(next|match) ?index|prevLog|preceding entry|(consistency|log) check|logs match|\bprob(e|es|ing)\b|progress (state|table)|replicate state|\brejections?\b|前一个条目|(一致性|日志)检查|匹配|探测|次拒绝/i;

export function mentionsProgress({ name, note = '', question }: SlideScene): boolean {
  return PROGRESS.test(`${name} ${note} ${question?.text ?? ''}`);
}
