/** An incident in words, and its timeline. */

export { markdownOf } from './markdown.ts';
export { recordingOf, saidText } from './recording.ts';
export {
  accountCells,
  caveats,
  clockNotes,
  dateText,
  missingText,
  noFindingText,
  refusalText,
  skippedText,
  unexplainedRows,
} from './report-text.ts';
export { clockOf, eventText, findingText, fineClockOf, lengthText, numbered, withNames } from './sentences.ts';
export { type Bar, type TimelineDrawing, timelineDrawing } from './timeline.ts';
