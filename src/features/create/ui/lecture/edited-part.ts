/** The part of a lecture from which the lesson editor was opened. The route names the lecture in `for`, and the part's number in `part`. */
import type { RouteParameters } from '#page/route.ts';
import { isCopyOf } from '#page/work/lesson-copies.ts';
import { workStore } from '#page/work/store.ts';
import { historyOf } from '#ui/kit/editing.ts';
import { exceededLimit, LECTURE, LECTURE_PREFIX, type Lecture, type Part } from './lecture.ts';

interface EditedPart {
  /** The lecture's key in the work store. */
  readonly key: string;
  readonly lecture: Lecture;
  readonly index: number;
  readonly part: Part & { readonly type: 'own' };
}

/** Returns undefined if the route names no lecture, or if the lecture no longer has the draft. */
export function editedPart({ for: lectureId, part: number, draft }: RouteParameters): EditedPart | undefined {
  const key = LECTURE_PREFIX + lectureId;
  const lecture = lectureId === undefined ? undefined : workStore.read(LECTURE, key);
  const copies = lecture?.parts.flatMap((part, index) =>
    part.type === 'own' && draft && isCopyOf({ ...part, draft: part.id }, draft) ? { key, lecture, index, part } : [],
  );
  // Another tab may have moved the part.
  return copies?.find(({ index }) => index + 1 === Number(number)) ?? copies?.[0];
}

/** Replaces the part's text, as an edit that the lecture's Undo takes back. A lecture that would grow beyond its limit stays unchanged. */
export function saveIntoLecture({ key, lecture, index, part }: EditedPart, source: string): void {
  const changed = { ...lecture, parts: lecture.parts.with(index, { ...part, source }) };
  if (source.length > part.source.length && exceededLimit(changed) !== undefined) return;
  historyOf(key, JSON.stringify(lecture)).edit(JSON.stringify(changed), part.id, performance.now());
  workStore.write(LECTURE, key, changed);
}
