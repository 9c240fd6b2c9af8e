/** Users' work in browser storage: listing it, showing whether it is saved, and restoring a backup. */
export { useAuthoredWork } from '../files/authored-work.ts';
export { lessonDrafts, OutdatedCopies, useEditedLessons } from '../files/outdated-copies.tsx';
export { isBackup, restoreWork } from '../files/restore-work.ts';
export { StoredWork } from '../files/stored-work.tsx';
export { COPY_WORDS } from '../files/text/index.ts';
