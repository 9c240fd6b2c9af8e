/** A lecture: an ordered list of lessons and scenarios. Its JSON, version 1, is stored in the browser and packed into its link. */
import { json, parseItem } from '#page/storage.ts';
import type { WorkKind } from '#page/work/store.ts';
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

export function fitsLimits(lecture: Lecture): boolean {
  const { parts, title, characters } = LECTURE_LIMITS;
  return lecture.parts.length <= parts && lecture.title.length <= title && JSON.stringify(lecture).length <= characters;
}

export const LECTURE: WorkKind<Lecture> = {
  codec: json<Lecture>((found) => {
    const { version, title, parts } = Object(found);
    const isValid = version === 1 && typeof title === 'string' && Array.isArray(parts) && parts.every(isPart);
    return isValid && fitsLimits({ version, title, parts }) ? { version, title, parts } : undefined;
  }),
  owns: (key) => key.startsWith(LECTURE_PREFIX),
  merge: (value, incoming) =>
    JSON.stringify(value) === JSON.stringify(incoming) ? { value } : { value, conflict: 'copied', copyPrefix: `${LECTURE_PREFIX}copy-` },
};

export function packLecture(lecture: Lecture): Promise<string> {
  return deflate(LECTURE.codec.format(lecture));
}

/** Returns undefined if the payload is damaged, or of a later version. */
export function unpackLecture(payload: string): Lecture | undefined {
  const text = inflate(payload, 3 * LECTURE_LIMITS.characters);
  return text.ok ? parseItem(LECTURE.codec, text.value) : undefined;
}

/** The text that plays a part as a lesson. Undefined if this version lacks the built-in file. */
export function sourceOf(part: Part): string | undefined {
  if (part.type === 'own') return part.source;
  return (part.type === 'course' ? COURSE : PRESETS).find(({ id }) => id === part.id)?.text;
}
