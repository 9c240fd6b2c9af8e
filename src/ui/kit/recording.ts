/** Showing a run that was recorded from real servers' logs or disks. */
export { KeptFilesNote, NotKeptNote } from '../app/recording/kept-files-note.tsx';
export { RecordedStage } from '../app/recording/recorded-stage.tsx';
export { RecordingHead, RecordingScreen, useRecordedSession } from '../app/recording/recording-screen.tsx';
export { RecordingViews } from '../app/recording/recording-views.tsx';
