/** Adds parts to the end of a stored lecture, without its editor. */
import { workStore } from '#page/work/store.ts';
import { EMPTY_LECTURE, exceededLimit, LECTURE, LECTURE_PREFIX, type LectureLimit, type Part } from './lecture.ts';
import { withDraft } from './lesson-parts.ts';

export type Appended =
  /** `position` counts from 1. An unsaved lecture stays in the page until that is closed. */
  { readonly position: number; readonly title: string; readonly isSaved: boolean } | { readonly limit: LectureLimit };

/** Starts the lecture if there is none with this id. A lecture that would exceed a limit stays as it is. */
export function appendParts(id: string, parts: readonly Part[]): Appended {
  const key = LECTURE_PREFIX + id;
  const lecture = workStore.read(LECTURE, key) ?? EMPTY_LECTURE;
  const changed = { ...lecture, parts: [...lecture.parts, ...parts.map(withDraft)] };
  const limit = exceededLimit(changed);
  if (limit !== undefined) return { limit };
  workStore.write(LECTURE, key, changed);
  return { position: lecture.parts.length + 1, title: lecture.title, isSaved: workStore.isSaved(key) };
}
