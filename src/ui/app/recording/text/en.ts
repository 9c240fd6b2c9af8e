/** English: the copies of opened files. */
export const KEPT_FILES_EN = {
  privacy: 'Nothing leaves your browser.',
  about: (mebibytes: number, sets: number, hours: number) =>
    `For a reload, it keeps the last ${sets} sets of files, up to ${mebibytes} MiB each. Your first visit after ${hours} hours deletes them.`,
  remove: 'Delete the copies',
  removed: 'The copies are deleted.',
  notKept: (mebibytes: number) =>
    `The browser keeps no copy of these files, because they include etcd’s data, are larger than ${mebibytes} MiB, or could not be stored. After a reload, open them again.`,
};
