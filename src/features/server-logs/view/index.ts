/** An incident in words, and its timeline. */

export { markdownOf } from './markdown.ts';
export { frameText, frameTimeText, recordingOf } from './recording.ts';
export {
  accountCells,
  caveats,
  clockNotes,
  dateText,
  endText,
  noFindingText,
  refusalText,
  skippedText,
  unexplainedRows,
} from './report-text.ts';
export {
  clockOf,
  eventText,
  findingText,
  fineClockOf,
  lengthText,
  memberName,
  memberNames,
  NO_TIME,
  numbered,
  withNames,
} from './sentences.ts';
export { type Bar, hasTimeline, type TimelineDrawing, timelineDrawing } from './timeline.ts';
