/** The logs of all nodes under one another: rows, columns, and how far the followers match. */
export type { AppendCheck } from '../step/replication/append-check.ts';
export { appendChecks } from '../step/replication/append-check.ts';
export { brokenAt } from './broken.ts';
export { cellText, commandText, recentCommandLetters } from './cell-text.ts';
export type { AxisColumn, LogAxis } from './columns.ts';
export { axisColumns, columnOf, commonPrefixEnd, logAxis } from './columns.ts';
export type { LogGeometry, LogPlace } from './geometry.ts';
export { columnFrom, columnLeft, columnOffset, logGeometry } from './geometry.ts';
export type { MatchBar, MatchHistogram } from './match-histogram.ts';
export { matchHistogram } from './match-histogram.ts';
export { pendingSplit } from './pending-split.ts';
export { logDrawing } from './picture.ts';
export type { EntryGlyph, EntryState, LogCell, LogRow } from './rows.ts';
export { entryGlyph, logRows, majorityStable, rowMembers } from './rows.ts';
