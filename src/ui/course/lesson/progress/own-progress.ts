/** Progress in a user's own lesson or in a round of decisions. It belongs to one opening of the lesson; the tab stores the latest, so that it survives a reload. */
import { json, tabValue } from '#page/storage.ts';
import { type Progress, validProgress } from '#page/work/progress.ts';
import type { OpenLesson } from '../../../state/open-lesson.ts';

const KEY = 'flotilla/own-lesson';

interface StoredProgress {
  readonly version: 1;
  readonly source: string | undefined;
  readonly progress: Progress;
}

function validStoredProgress(found: unknown): StoredProgress | undefined {
  const { version, source, progress } = Object(found);
  return version === 1 ? { version, source, progress: validProgress(progress) } : undefined;
}

const latest = tabValue(KEY, json(validStoredProgress), undefined);
const openings = new WeakMap<OpenLesson, Progress>();

export function ownProgress(lesson: OpenLesson): Progress {
  const progress = openings.get(lesson) ?? (lesson.resumes || isGradedChallenge(lesson) ? stored(identityOf(lesson)) : {});
  openings.set(lesson, progress);
  return progress;
}

export function writeOwnProgress(lesson: OpenLesson, progress: Progress): void {
  openings.set(lesson, progress);
  // The harm of a mistake must not displace the lesson that it returns to.
  if (lesson.kind !== 'harm' && (lesson.host === undefined || lesson.host.keepsPlace || isGradedChallenge(lesson)))
    latest.set({ version: 1, source: identityOf(lesson), progress });
}

/** A graded challenge stays begun when its assignment opens it again. */
export function isGradedChallenge({ kind, host }: OpenLesson): boolean {
  return kind === 'challenges' && host?.onSolved !== undefined;
}

const identityOf = ({ source, kind, id }: OpenLesson): string => source ?? `${kind}/${id}`;

function stored(source: string | undefined): Progress {
  const found = latest.get();
  return found !== undefined && found.source === source ? found.progress : {};
}
