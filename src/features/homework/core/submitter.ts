/** Reads who handed in a file from the names that course systems give to downloaded submissions. */
import { plainOf } from '#scenario';
import { studentKey } from './documents.ts';
import type { Submission } from './entry.ts';

export interface Submitter {
  readonly system: 'canvas' | 'moodle' | 'blackboard' | 'brightspace';
  /** The user id of Canvas or Brightspace, Moodle's participant number, or Blackboard's username. */
  readonly id: string;
  /** Empty for Blackboard. */
  readonly name: string;
}

/** One reading of a file's name. For Blackboard, `id` still begins with the assignment's title: both may contain underscores. */
interface Candidate extends Submitter {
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

export const submitterKey = ({ system, id }: Submitter): string => `${system} ${id}`;

const partsOf = (path: string): readonly string[] => path.split(/[/\\]/);

function readName(part: string): (Submitter & { readonly isLate: boolean }) | undefined {
  for (const [system, pattern] of PATTERNS) {
    const { id, name = '', late } = pattern.exec(part)?.groups ?? {};
    if (id === undefined) continue;
    return { system, id: plainOf(id, ' '), name: plainOf(name, ' '), isLate: late !== undefined };
  }
  return undefined;
}

/** The outermost comes first. */
export function submittersIn(path: string): readonly Candidate[] {
  return partsOf(path).flatMap((part, at, parts) => {
    const found = readName(part);
    // Canvas calls its archive submissions.zip.
    return found === undefined ? [] : { ...found, isLikely: found.system !== 'canvas' || /^submissions/i.test(parts[at - 1] ?? '') };
  });
}

/** Chooses among the readings of each file's name, which takes the names of all files. */
export class Submitters {
  readonly #isListed: (submitter: Submitter) => boolean;
  /** The readings that occur in the names of files with different typed ids. */
  readonly #shared = new Set<string>();
  /** The number of words before the username in Blackboard's names. */
  readonly #titleLength: number;

  /** `isListed` says whether the class list confirms a reading. */
  constructor(files: readonly Submission[], isListed: (submitter: Submitter) => boolean = () => false) {
    this.#isListed = isListed;
    const candidates = files.flatMap(({ source, student }) => submittersIn(source).map((each) => ({ ...each, student })));
    for (const [key, same] of Map.groupBy(candidates, submitterKey))
      if (new Set(same.map(({ student, name }) => `${studentKey(student)} ${name}`)).size > 1) this.#shared.add(key);
    const names = candidates.flatMap(({ system, id }) => (system === 'blackboard' ? [id.split('_')] : []));
    const sharedWords = names[0]?.findIndex((word, at) => names.some((words) => words[at] !== word || at === words.length - 1));
    this.#titleLength = Math.max(1, sharedWords ?? 0);
  }

  /** An ordinary name can fit the patterns of Canvas and Brightspace, so such a reading never joins files with different typed ids. */
  of(source: string): Submitter | undefined {
    const candidates = submittersIn(source);
    const found =
      candidates.find((each) => each.system === 'moodle' || each.system === 'blackboard' || this.#isListed(each)) ??
      candidates.find((each) => each.isLikely && !this.#shared.has(submitterKey(each)));
    return found && { system: found.system, id: found.system === 'blackboard' ? this.#usernameIn(found.id) : found.id, name: found.name };
  }

  /** The words that all names share are the title, unless the list has a username that begins among them. */
  #usernameIn(titleAndUsername: string): string {
    const words = titleAndUsername.split('_');
    const endings = words.slice(1, this.#titleLength + 1).map((_, at) => words.slice(at + 1).join('_'));
    return endings.find((id) => this.#isListed({ system: 'blackboard', id, name: '' })) ?? endings.at(-1) ?? '';
  }
}

/** True if Canvas has marked the file as handed in after the due date. */
export function isLate(path: string): boolean {
  return partsOf(path).some((part) => readName(part)?.isLate);
}
