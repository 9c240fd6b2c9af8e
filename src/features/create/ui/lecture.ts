/** A lecture: an ordered list of lessons and scenarios. Its JSON, version 1, is stored in the browser and packed into its link. */
import { json, parseItem } from '#page/storage.ts';
import { isLaterVersion, type WorkKind } from '#page/work/store.ts';
import { COURSE, deflate, inflate, PRESETS } from '#scenario';

export const LECTURE_PREFIX = 'flotilla/lecture/';

export const LECTURE_LIMITS = { parts: 30, title: 80, characters: 1_000_000 } as const;

/** `own`: a copy of a draft's text. While the draft `id` exists, its latest text is used instead. The others name built-in files. */
export type Part =
  | { readonly type: 'own'; readonly id: string; readonly source: string }
  | { readonly type: 'course' | 'preset'; readonly id: string };

export interface Lecture {
  readonly version: 1;
  readonly title: string;
  readonly parts: readonly Part[];
}

export const EMPTY_LECTURE: Lecture = { version: 1, title: '', parts: [] };

function isPart(found: unknown): found is Part {
  const { type, id, source } = Object(found);
  return typeof id === 'string' && (type === 'own' ? typeof source === 'string' : type === 'course' || type === 'preset');
}

type LectureLimit = keyof typeof LECTURE_LIMITS;

/** Why a link is refused. The name of a limit means that the lecture exceeds it. */
export type LectureProblem = 'cut-off' | 'damaged' | 'later-version' | LectureLimit;

function exceededLimit(lecture: Lecture): LectureLimit | undefined {
  if (lecture.parts.length > LECTURE_LIMITS.parts) return 'parts';
  if (lecture.title.length > LECTURE_LIMITS.title) return 'title';
  return JSON.stringify(lecture).length > LECTURE_LIMITS.characters ? 'characters' : undefined;
}

export function fitsLimits(lecture: Lecture): boolean {
  return exceededLimit(lecture) === undefined;
}

/** Checks the shape, but not the limits. */
function asLecture(found: unknown): Lecture | undefined {
  const { version, title, parts } = Object(found);
  return version === 1 && typeof title === 'string' && Array.isArray(parts) && parts.every(isPart) ? { version, title, parts } : undefined;
}

export const LECTURE: WorkKind<Lecture> = {
  codec: json<Lecture>((found) => {
    const lecture = asLecture(found);
    return lecture !== undefined && fitsLimits(lecture) ? lecture : undefined;
  }),
  owns: (key) => key.startsWith(LECTURE_PREFIX),
  merge: (value, incoming) =>
    JSON.stringify(value) === JSON.stringify(incoming) ? { value } : { value, conflict: 'copied', copyPrefix: `${LECTURE_PREFIX}copy-` },
};

export function packLecture(lecture: Lecture): Promise<string> {
  return deflate(LECTURE.codec.format(lecture));
}

export function unpackLecture(payload: string): Lecture | LectureProblem {
  const text = inflate(payload, 3 * LECTURE_LIMITS.characters);
  if (!text.ok && text.problem.code === 'too-large') return 'characters';
  if (!text.ok) return text.problem.code === 'cut-off' ? 'cut-off' : 'damaged';
  if (isLaterVersion(text.value, LECTURE)) return 'later-version';
  const lecture = parseItem(json(asLecture), text.value);
  return lecture === undefined ? 'damaged' : (exceededLimit(lecture) ?? lecture);
}

/** The text that plays a part as a lesson. Undefined if this version lacks the built-in file. */
export function sourceOf(part: Part): string | undefined {
  if (part.type === 'own') return part.source;
  return (part.type === 'course' ? COURSE : PRESETS).find(({ id }) => id === part.id)?.text;
}
