/** A lecture: a title and an ordered list of parts. Its JSON is stored in the browser, packed into its link, and saved as its file. */

import { json, parseItem } from '#page/storage.ts';
import { LESSON_DRAFT } from '#page/work/lesson-copies.ts';
import { isLaterVersion, type WorkKind } from '#page/work/store.ts';
import { COURSE, deflate, inflate, PRESETS } from '#scenario';
import { jsonErrorLine } from './json-error.ts';

export const LECTURE_PREFIX = 'flotilla/lecture/';
const FILE_FORMAT = 'flotilla-lecture';
const VERSION = 2;

/** `title` also limits the title of a slide. `text` limits the text of a slide, and the notes of a part. */
export const LECTURE_LIMITS = { parts: 100, title: 80, text: 2_000, characters: 1_000_000 } as const;

/** The most bytes that the JSON of a lecture takes. */
export const LECTURE_BYTES = 4 * LECTURE_LIMITS.characters;

/**
 * `own` is a copy of a lesson, and `id` is its reference to a draft. `course` and `preset` name built-in files. `notes` are for the speaker.
 * `story` is the id of a rule whose story ends the part. An unknown id is ignored.
 */
export type Part = { readonly notes?: string; readonly story?: string } & (
  | { readonly type: 'own'; readonly id: string; readonly source: string }
  | { readonly type: 'course' | 'preset'; readonly id: string }
  /** `experiment` is the id of a built-in one, or the text of a file. */
  | { readonly type: 'experiment'; readonly title: string; readonly experiment: string }
  | { readonly type: 'slide'; readonly title: string; readonly text: string }
);

export interface Lecture {
  /** A stored lecture of version 1 shows the latest texts of its drafts, until `LECTURE.upgrade` copies them in. */
  readonly version: 1 | 2;
  readonly title: string;
  /** The text and the speaker notes of the title slide. */
  readonly text?: string;
  readonly notes?: string;
  readonly parts: readonly Part[];
}

export const EMPTY_LECTURE: Lecture = { version: VERSION, title: '', parts: [] };

const PART_FIELDS = new Map<Part['type'], readonly string[]>([
  ['own', ['id', 'source']],
  ['course', ['id']],
  ['preset', ['id']],
  ['experiment', ['title', 'experiment']],
  ['slide', ['title', 'text']],
]);

const isText = (value: unknown): boolean => typeof value === 'string';

/** A line with a syntax error, or a field that is missing or has the wrong type. Part 0 is the lecture itself. */
export type Damage = { readonly line: number } | { readonly field: string; readonly part: number };

function invalidField(found: unknown): Damage | undefined {
  const lecture = { text: '', notes: '', ...Object(found) };
  const field = [1, VERSION].includes(lecture.version) ? ['title', 'text', 'notes'].find((name) => !isText(lecture[name])) : 'version';
  if (field !== undefined || !Array.isArray(lecture.parts)) return { field: field ?? 'parts', part: 0 };
  for (const [at, each] of lecture.parts.entries()) {
    const part = { notes: '', story: '', ...Object(each) };
    const names = PART_FIELDS.get(part.type);
    const invalid = names === undefined ? 'type' : [...names, 'notes', 'story'].find((name) => !isText(part[name]));
    if (invalid !== undefined) return { field: invalid, part: at + 1 };
  }
  return undefined;
}

export type LectureLimit = keyof typeof LECTURE_LIMITS;

/** Why a link or a file is refused. The name of a limit means that the lecture exceeds it. */
export type LectureProblem = 'cut-off' | 'damaged' | 'later-version' | LectureLimit;

export function exceededLimit(lecture: Lecture): LectureLimit | undefined {
  const slides = [lecture, ...lecture.parts.filter((part) => part.type === 'slide')];
  const texts = [...slides.map(({ text }) => text), ...[lecture, ...lecture.parts].map(({ notes }) => notes)];
  if (lecture.parts.length > LECTURE_LIMITS.parts) return 'parts';
  if ([...slides, ...lecture.parts.filter((part) => part.type === 'experiment')].some(({ title }) => title.length > LECTURE_LIMITS.title))
    return 'title';
  if (texts.some((text = '') => text.length > LECTURE_LIMITS.text)) return 'text';
  return JSON.stringify(lecture).length > LECTURE_LIMITS.characters ? 'characters' : undefined;
}

/** Checks the shape, but not the limits. */
function asLecture(found: unknown): Lecture | undefined {
  const { version, title, text = '', notes = '', parts } = Object(found);
  return invalidField(found) === undefined ? { version, title, ...(text && { text }), ...(notes && { notes }), parts } : undefined;
}

export function isSameLecture(a: Lecture, b: Lecture): boolean {
  return JSON.stringify(asLecture(a)) === JSON.stringify(asLecture(b));
}

export const LECTURE: WorkKind<Lecture> = {
  version: VERSION,
  codec: json<Lecture>((found) => {
    const lecture = asLecture(found);
    // The drafts of a lecture of version 1 may have grown beyond the limit on characters. Its editor then says so.
    return lecture !== undefined && (exceededLimit(lecture) ?? 'characters') === 'characters' ? lecture : undefined;
  }),
  owns: (key) => key.startsWith(LECTURE_PREFIX),
  upgrade(lecture, textAt) {
    if (lecture.version === VERSION) return lecture;
    const parts = lecture.parts.map((part) =>
      part.type === 'own'
        ? { ...part, source: parseItem(LESSON_DRAFT.codec, textAt(LESSON_DRAFT.prefix + part.id))?.source ?? part.source }
        : part,
    );
    return { ...lecture, version: VERSION, parts };
  },
  merge: (value, incoming) =>
    isSameLecture(value, incoming) ? { value } : { value, conflict: 'copied', copyPrefix: `${LECTURE_PREFIX}copy-` },
};

/** A lecture from a link or a file keeps its own texts, whatever its version. */
function readLecture(text: string): Lecture | LectureProblem {
  if (isLaterVersion(text, LECTURE)) return 'later-version';
  const lecture = parseItem(json(asLecture), text);
  return lecture === undefined ? 'damaged' : (exceededLimit(lecture) ?? { ...lecture, version: VERSION });
}

export function withoutNotes({ notes: _notes, parts, ...lecture }: Lecture): Lecture {
  return { ...lecture, parts: parts.map(({ notes: _ofPart, ...part }) => part) };
}

export function packLecture(lecture: Lecture): Promise<string> {
  return deflate(LECTURE.codec.format(lecture));
}

export function unpackLecture(payload: string): Lecture | LectureProblem {
  const text = inflate(payload, LECTURE_BYTES);
  if (text.ok) return readLecture(text.value);
  if (text.problem.code === 'too-large') return 'characters';
  return text.problem.code === 'cut-off' ? 'cut-off' : 'damaged';
}

export function writeLectureFile(lecture: Lecture): string {
  return `${JSON.stringify({ format: FILE_FORMAT, ...lecture }, null, 2)}\n`;
}

export function isLectureFile(text: string): boolean {
  return text.includes(`"${FILE_FORMAT}"`);
}

export function readLectureFile(text: string): Lecture | LectureProblem | Damage {
  const read = readLecture(text);
  if (read !== 'damaged') return read;
  return parseItem(json(invalidField), text) ?? { line: jsonErrorLine(text) };
}

export function isLecture(read: Lecture | LectureProblem | Damage): read is Lecture {
  return typeof read === 'object' && 'parts' in read;
}

/** The text that plays a part as a lesson. Undefined if the part is no lesson, or if this version lacks the built-in file. */
export function sourceOf(part: Part): string | undefined {
  if (part.type === 'own') return part.source;
  if (part.type !== 'course' && part.type !== 'preset') return undefined;
  return (part.type === 'course' ? COURSE : PRESETS).find(({ id }) => id === part.id)?.text;
}
