/** Progress in a user's own lesson. It belongs to one opening of the lesson; the tab stores the latest, so that it survives a reload. */
import type { OpenLesson } from '../state/open-lesson.ts';

const KEY = 'flotilla/own-lesson';

type Progress = Readonly<Record<string, number>>;

const openings = new WeakMap<OpenLesson, Progress>();

export function ownProgress(lesson: OpenLesson): Progress {
  const progress = openings.get(lesson) ?? (lesson.resumes ? stored(lesson.source) : {});
  openings.set(lesson, progress);
  return progress;
}

export function writeOwnProgress(lesson: OpenLesson, progress: Progress): void {
  openings.set(lesson, progress);
  try {
    if (lesson.host === undefined) sessionStorage.setItem(KEY, JSON.stringify({ version: 1, source: lesson.source, progress }));
  } catch {
    // Without storage, a reload starts the lesson again.
  }
}

function stored(source: string | undefined): Progress {
  try {
    const found = JSON.parse(sessionStorage.getItem(KEY) ?? '{}');
    if (found.version !== 1 || found.source !== source) return {};
    return Object.fromEntries(Object.entries(found.progress as Progress).filter(([, value]) => Number.isInteger(value)));
  } catch {
    return {};
  }
}
