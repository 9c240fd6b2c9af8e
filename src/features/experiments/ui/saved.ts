/** Edited experiments in the work store, and in the list of Teach. */
import { navigate } from '#page/route.ts';
import { type DraftKind, Drafts, draftKind, titleOf } from '#page/work/drafts.ts';
import { newWorkId, workStore } from '#page/work/store.ts';
import { packExperiment } from '#scenario';
import type { AuthoredItem } from '#ui/feature.ts';
import type { Language } from '#view/text';
import { EXPERIMENT_WORDS } from '../text/index.ts';

const EXPERIMENT_PREFIX = 'flotilla/experiment/';

export const SAVED_EXPERIMENT: DraftKind = draftKind(EXPERIMENT_PREFIX);

export const savedExperiments = new Drafts(workStore, SAVED_EXPERIMENT);

/**
 * Stores an edit, and returns its id. It replaces only the text from which it was made. After Back, or in a tab with an older text, it
 * becomes another experiment.
 */
export function saveEdit(id: string | undefined, before: string, after: string, drafts: Drafts = savedExperiments): string {
  const target = id !== undefined && drafts.read(id)?.source === before ? id : newWorkId();
  drafts.write(target, after);
  return target;
}

export function authoredExperiments(language: Language): readonly AuthoredItem[] {
  const words = EXPERIMENT_WORDS[language].experiments;
  return savedExperiments.list().map(({ id, source, savedAt, isCopy }) => ({
    kind: 'experiment',
    id,
    title: titleOf(source) || words.label,
    detail: new Date(savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' }) + (isCopy ? ` · ${words.copy}` : ''),
    isSaved: savedExperiments.isSaved(id),
    open: () =>
      void packExperiment(source).then((file) => navigate({ screen: 'experiment', parameters: { file, saved: id, mode: 'edit' } })),
    remove: () => savedExperiments.remove(id),
  }));
}
