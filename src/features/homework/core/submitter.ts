/** Reads who handed in a file from the names that course systems give to downloaded submissions. */
import { plainOf } from '#scenario';

export interface Submitter {
  readonly system: 'canvas' | 'moodle' | 'blackboard' | 'brightspace';
  /** The user id of Canvas or Brightspace, Moodle's participant number, or Blackboard's username. */
  readonly id: string;
  /** Empty for Blackboard. */
  readonly name: string;
}

/** One reading of a file's name. For Blackboard, `id` still begins with the assignment's title: both may contain underscores. */
export interface Candidate extends Submitter {
  readonly folder: string;
  /** The rest of the path, after the course system's numbers and dates. The student chose it. */
  readonly rest: string;
  /** False for a name outside Canvas's archive, where `week_3_2026_ada.json` is probably an ordinary one. */
  readonly isLikely: boolean;
}

/** Canvas comes last, because a name from another system can fit its pattern too. */
const PATTERNS: readonly (readonly [Submitter['system'], RegExp])[] = [
  // `NAME_PARTICIPANT_assignsubmission_PLUGIN`, a folder or the start of a file name (mod/assign/classes/downloader.php).
  ['moodle', /^(?<name>[^_]*)_(?<id>\d+)_assignsubmission_/],
  // `TITLE_USERNAME_attempt_TIME`.
  ['blackboard', /^(?<id>[^_]*_.+?)_attempt_\d{4}(?:-\d\d){5}/],
  // `USER-ASSIGNMENT - NAME - DATE`, a folder or the start of a file name.
  ['brightspace', /^(?<id>\d+)-\d+ - (?<name>.+?) ?- .{0,30}\d{4}/],
  // `name_[LATE_]USER_ATTACHMENT_FILE`, or `text.html` or `link.html` after the user id (lib/content_zipper.rb).
  ['canvas', /^(?<name>.*?)_(?<late>LATE_|late_)?(?<id>\d+)_(?:\d+_|text\.html|link\.html)/],
];

/** Brightspace's dates have no fixed form, and end at the next dash. */
const BRIGHTSPACE_PREFIX = /^.+? - .+?- .+?(?: - |$)/;

export const partsOf = (path: string): readonly string[] => path.split(/[/\\]/);

function readName(part: string): (Submitter & { readonly isLate: boolean; readonly rest: string }) | undefined {
  for (const [system, pattern] of PATTERNS) {
    const { id, name = '', late } = pattern.exec(part)?.groups ?? {};
    if (id === undefined) continue;
    const rest = part.replace(system === 'brightspace' ? BRIGHTSPACE_PREFIX : pattern, '');
    return { system, id: plainOf(id, ' '), name: plainOf(name, ' '), isLate: late !== undefined, rest };
  }
  return undefined;
}

/** The outermost comes first. */
export function submittersIn(path: string): readonly Candidate[] {
  return partsOf(path).flatMap((part, at, parts) => {
    const found = readName(part);
    // Canvas calls its archive submissions.zip.
    return found === undefined
      ? []
      : {
          ...found,
          folder: parts.slice(0, at).join('/'),
          rest: [found.rest, ...parts.slice(at + 1)].join('/'),
          isLikely: found.system !== 'canvas' || /^submissions/i.test(parts[at - 1] ?? ''),
        };
  });
}

/** True if Canvas has marked the file as handed in after the due date. */
export function isLate(path: string): boolean {
  return partsOf(path).some((part) => readName(part)?.isLate);
}
