/** What the panels about one node show: faults, what a crash would take, what a leader believes of its followers, storage threads. */
export { batchText } from './batch-text.ts';
export type { CrashChoice, PendingWrite, WriteFate } from './crash-loss.ts';
export { fateOf, longestTear, lossText, pendingWrites, recordText, TEAR_STEP } from './crash-loss.ts';
export type { FaultBadge } from './fault-badges.ts';
export { faultBadges } from './fault-badges.ts';
export type { DamagePlace, FaultBar, FaultOffer, Replacement } from './faults.ts';
export {
  BEYOND_MODEL,
  bitToFlip,
  CLOCKS,
  FAULT_OFFERS,
  faultBar,
  healOf,
  replacementOf,
  SLOW_MICROS,
  STALE_RECORDS,
} from './faults.ts';
export { type MessageField, messageFields } from './message-fields.ts';
export type { ProgressEdge, ProgressRow, ProgressState, ProgressTable } from './progress.ts';
export { leadersOf, progressTable } from './progress.ts';
export type { StorageThreads, Waiting } from './storage-threads.ts';
export { storageThreads } from './storage-threads.ts';
export { troubleWord } from './trouble.ts';
