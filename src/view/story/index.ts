/** A run as a story: headlines, and what to try next. */
export { headline } from './headline.ts';
export { heldReason, lostWriteText } from './held-reason.ts';
export { lostWriteBefore } from './lost-write.ts';
export type { Mention } from './mentions.ts';
export { splitMentions } from './mentions.ts';
export { isStartingPoint } from './starting-point.ts';
export type { StepText } from './step-text.ts';
export { keyStepText, stepText } from './step-text.ts';
export { type StepSubject, subjectOf } from './subject.ts';
export type { StageAct, Suggestion } from './suggest.ts';
export { actText, isDown, stateText, suggestion } from './suggest.ts';
export { writeCommand } from './write-command.ts';
