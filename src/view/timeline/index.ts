/** The whole run as a line, found once a frame and added to as it grows: marks, terms, roles, faults, calls. */

export type { LanePath } from './lane-paths.ts';
export { CALL_ROWS, callPaths, FAULT_ROWS, faultPaths, lineEnd, ROLE_ROWS, ROW, rolePaths } from './lane-paths.ts';
export type { CallBar, FaultSpan, FaultType, Lanes, RolePiece } from './lanes.ts';
export { stackSpans } from './lanes.ts';
export { MARK_PATHS } from './mark-paths.ts';
export { timelineDrawing } from './picture.ts';
export type { RunIndex } from './run-index.ts';
export { extendRunIndex, isQuiet, placeAtMost } from './run-index.ts';
export type { MarkType, PlacedMark, TapePiece, TimelineMark } from './timeline.ts';
export { extendTape, frameScale, markOf, placeMarks, tapePiece } from './timeline.ts';
