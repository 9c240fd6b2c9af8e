/** Users' work in browser storage: listing it, showing whether it is saved, and restoring a backup. */
export { useAuthoredWork } from '../files/authored-work.ts';
export { isBackup, restoreWork } from '../files/restore-work.ts';
export { StoredWork } from '../files/stored-work.tsx';
