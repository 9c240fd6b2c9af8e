/** Makes a lecture from a link, a file or the built-in unit the author's own. It never replaces a stored one. */
import { navigate } from '#page/route.ts';
import { newWorkId, workStore } from '#page/work/store.ts';
import { isLecture, isSameLecture, LECTURE, LECTURE_PREFIX, type Lecture, readLectureFile } from './lecture.ts';
import { withDraft } from './lesson-parts.ts';

/** Returns the id of a new lecture, or of a stored one that equals it. */
function storeCopy(lecture: Lecture): string {
  const [key = LECTURE_PREFIX + newWorkId()] = workStore.list(LECTURE).find(([, stored]) => isSameLecture(stored, lecture)) ?? [];
  workStore.write(LECTURE, key, lecture);
  return key.slice(LECTURE_PREFIX.length);
}

/** The runs of a built-in lecture are new copies. Those of any other keep their references, because it may be the author's own. */
export function editCopy(lecture: Lecture, origin: 'built-in' | 'link'): void {
  const copy = origin === 'built-in' ? { ...lecture, parts: lecture.parts.map(withDraft) } : lecture;
  navigate({ screen: 'lecture', parameters: { id: storeCopy(copy) } });
}

/** One lecture opens in the editor, and several in the list of Teach. */
export function openLectureFiles(texts: readonly string[]): void {
  const read = texts.map(readLectureFile);
  const [id, ...others] = read.filter(isLecture).map(storeCopy);
  const problem = read.find((each) => !isLecture(each));
  if (problem !== undefined) navigate({ screen: 'lecture', data: { problem } });
  else navigate(id !== undefined && others.length === 0 ? { screen: 'lecture', parameters: { id } } : { screen: 'teach' });
}
