/** Restores a file of all work, and words the outcome. */
import type { InputFile } from '#input';
import { ATTEMPTS } from '#page/work/attempts.ts';
import { BACKUP_BYTES, BACKUP_FORMAT, restoreBackup } from '#page/work/backup.ts';
import { PROGRESS } from '#page/work/progress.ts';
import { type AnyWorkKind, workStore } from '#page/work/store.ts';
import { Part } from '#session';
import type { Catalogue } from '#view/text';
import { features } from '../installed-features.ts';
import type { Work } from './work.ts';

export function isBackup(file: InputFile): boolean {
  return new RegExp(`"format"\\s*:\\s*"${BACKUP_FORMAT}"`).test(file.preview());
}

/** The kinds of work that belong to no feature. */
export const COURSE_WORK: readonly AnyWorkKind[] = [PROGRESS, ATTEMPTS];

const WORK_KINDS = new Part(() => Promise.all(features().all.map((feature) => feature.work?.() ?? [])));

export async function loadWorkKinds(): Promise<readonly AnyWorkKind[]> {
  return [...(await WORK_KINDS.fetchOrFail()).flat(), ...COURSE_WORK];
}

export async function restoreWork(file: InputFile, text: Catalogue, say: Work['say']): Promise<void> {
  const { storedWork: words, screen } = text;
  const result = restoreBackup(workStore, await loadWorkKinds(), await file.readText(BACKUP_BYTES));
  if (!result.ok) {
    const { problem } = result;
    const cause = problem.code === 'damaged' ? words.damaged(problem.part.slice(0, 80)) : words.problems[problem.code];
    return say(screen.sentences([cause, words.nothingRestored]), true, problem.code === 'later-version');
  }
  const { items, hasUnsaved } = result;
  const outcome = items === 0 ? words.empty : hasUnsaved ? words.restoredUnsaved : words.restored;
  const notes = [...(result.hasCopies ? [words.restoredCopies] : []), ...(result.hasDropped ? [words.restoredAnswers] : [])];
  say(screen.sentences([outcome, ...notes]), hasUnsaved);
}
