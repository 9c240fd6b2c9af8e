/** The contents of a node's panels: the loss in a crash, followers' progress, storage threads and the replacement of a member. */
export type { CrashChoice } from './crash-loss.ts';
export { fateOf, longestTear, lossText, pendingWrites, recordText, TEAR_STEP } from './crash-loss.ts';
export { type MessageField, messageFields } from './message-fields.ts';
export type { ProgressEdge, ProgressRow, ProgressState, ProgressTable } from './progress.ts';
export { PROGRESS_EDGES, progressTable } from './progress.ts';
export { replacementOf } from './replacement.ts';
export { storageThreads } from './storage-threads.ts';
export { troubleWord } from './trouble.ts';
