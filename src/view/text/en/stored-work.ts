/** Work that the browser stores: its limits, and the file that holds all of it. */
export const STORED_WORK_EN = {
  summary: 'Browsers may delete stored work. Keep a backup.',
  about:
    'Your course progress, unfinished challenges, lessons, lectures, assignments, answers, results to grade and programs are stored only in this browser. Safari deletes them after seven days without a visit, and other browsers may when space is low.',
  lacks: 'A backup holds all of these, but not settings or the open run.',
  lacksGrading: 'It lacks the results and class lists that this browser could not keep, because they are too large. Keep their files.',
  unsaved: 'This browser could not save your work. It is lost when you close or reload the page.',
  editing: {
    undo: 'Undo the last edit',
    redo: 'Redo the edit',
    deleted: (title: string): string => `Deleted “${title}”.`,
    undelete: 'Undo',
    undeleteUntil: 'You can undo this until you close or reload the page.',
    search: 'Search',
    noMatch: 'Nothing matches. Try fewer words.',
    backToList: 'Back to the list',
  },
  download: 'Download all work',
  restore: 'Restore from a file …',
  restored: 'The work in the file is now in this browser.',
  restoredUnsaved: 'This browser could not save all of the work. Keep the file.',
  restoredCopies: 'Lessons, lectures, assignments and programs that differ from those here were added as copies.',
  restoredAnswers:
    'Where the file has a different answer to a question or a different attempt at a challenge, the one in this browser was kept.',
  empty: 'The file contains no work that this version can open.',
  problems: {
    'not-backup': 'This file was not made by “Download all work”.',
    'not-json': 'The file is incomplete or damaged: it is not valid JSON.',
    'later-version': 'The file was made by a newer version of Flotilla.',
  },
  damaged: (part: string): string => `The file is damaged at “${part}”.`,
  nothingRestored: 'Nothing was restored.',
  conflict: 'Another tab changed this work first, so its version is shown. Your version was kept as a copy.',
  dismiss: 'OK',
  laterVersion:
    'A newer version of Flotilla has saved work here, which this version leaves unchanged. Download all work, then load the newer version.',
};
