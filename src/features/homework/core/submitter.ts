/** Reads who handed in a file from the names that Canvas and Moodle give to downloaded submissions. */
import { plainOf } from '#scenario';

export interface Submitter {
  readonly system: 'canvas' | 'moodle';
  /** Canvas's user id, or Moodle's participant number. */
  readonly id: string;
  readonly name: string;
}

/** `NAME_PARTICIPANT_assignsubmission_PLUGIN`, a folder or the start of a file name (mod/assign/classes/downloader.php). */
const MOODLE = /^([^_]*)_(\d+)_assignsubmission_/;
/** `name_[LATE_]USER_ATTACHMENT_FILE`, or `text.html` or `link.html` after the user id (lib/content_zipper.rb). */
const CANVAS = /^(.*?)_(?:LATE_|late_)?(\d+)_(?:\d+_|text\.html|link\.html)/;

/** The outermost comes first. `isCertain` is false for a name that could also be an ordinary one, such as `week_3_2026_ada.json`. */
export function submittersIn(path: string): readonly (Submitter & { readonly isCertain: boolean })[] {
  return path.split(/[/\\]/).flatMap((part, at, parts) => {
    const moodle = MOODLE.exec(part);
    const [, name = '', id] = moodle ?? CANVAS.exec(part) ?? [];
    if (id === undefined) return [];
    // Canvas calls its archive submissions.zip.
    const isCertain = moodle !== null || /^submissions/i.test(parts[at - 1] ?? '');
    return [{ system: moodle === null ? 'canvas' : 'moodle', id, name: plainOf(name, ' '), isCertain }];
  });
}

/** True if Canvas has marked the file as handed in after the due date. */
export function isLate(path: string): boolean {
  return path.split(/[/\\]/).some((part) => /_late_\d+_/i.test(CANVAS.exec(part)?.[0] ?? ''));
}
