/** English: the copies of opened files. */
export const KEPT_FILES_EN = {
  privacy: 'Nothing leaves your browser.',
  about: (mebibytes: number, sets: number, hours: number) =>
    `For a reload, it keeps the last ${sets} sets of files, up to ${mebibytes} MiB each, for ${hours} hours.`,
  remove: 'Delete the copies',
  removed: 'The copies are deleted.',
  notKept: (mebibytes: number) =>
    `These files are larger than ${mebibytes} MiB, or the browser refused to keep a copy. After a reload, open them again.`,
};
