/** Showing a run that was recorded from real servers' logs or disks. */
export { KeptFilesNote, NotKeptNote } from '../recording/kept-files-note.tsx';
export { RecordingHead, RecordingScreen, useRecordedSession } from '../recording/recording-screen.tsx';
export { RecordingViews } from '../recording/recording-views.tsx';
