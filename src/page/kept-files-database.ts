/** The database of opened files. Names that begin with `flotilla/` belong to the nodes' disks, and are deleted with their tab. */
export const KEPT_FILES_DATABASE = 'flotilla-opened-files';
