import type { Source } from '#input';
import { navigate } from '#page/route.ts';

export { CourseSection } from './course-section.tsx';
export { ChapterQuestion, PracticeCards } from './practice.tsx';

/** Opens assignments and results that are dropped on the page. */
export async function takeFiles(sources: readonly Source[]): Promise<boolean> {
  navigate({ screen: 'homework', data: { sources } });
  return true;
}
