import type { Input, Source } from '#input';
import { isLectureFile, LECTURE_BYTES } from './lecture/lecture.ts';
import { openLectureFiles } from './lecture/open-lecture.ts';

/** Opens the files of lectures that are dropped on the page. */
export async function takeFiles(_sources: readonly Source[], { files }: Input): Promise<boolean> {
  if (!files.every((file) => isLectureFile(file.preview()))) return false;
  openLectureFiles(await Promise.all(files.map((file) => file.readText(LECTURE_BYTES))));
  return true;
}
