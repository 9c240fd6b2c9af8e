/** The description of a step: its kind, subject, sentences and marks. */
export { type Clauses, type Context, factOf, type RunEvent, say } from './context.ts';
export { type Mark, type MarkOf, marksOf, note } from './mark.ts';
export { lostWriteSentences, momentHeadline, momentSentences } from './playback.ts';
export { lostWriteBefore } from './replication/lost-write.ts';
export { type NarratedRun, pointsAt, type Scene } from './run.ts';
export { isStartingPoint, linesOf, type Step, type StepSentences, stepAt, stopsOf } from './step.ts';
export { type EventSentences, eventSentences } from './step-text.ts';
export type { MarkContext, Subject, Topic } from './topic.ts';
export { TOPICS } from './topics.ts';
export { type WhatIf, whatIf } from './what-if.ts';
