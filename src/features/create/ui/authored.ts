/** The author's lessons, challenges and lectures, for the list in Teach. */
import { navigate } from '#page/route.ts';
import { titleOf } from '#page/work/drafts.ts';
import { workStore } from '#page/work/store.ts';
import type { AuthoredItem } from '#ui/feature.ts';
import type { Language } from '#view/text';
import { CREATE_WORDS } from '../text/index.ts';
import { LECTURE, LECTURE_PREFIX } from './lecture/lecture.ts';
import { drafts, openDraft } from './open-draft.ts';

export function authoredWork(language: Language): readonly AuthoredItem[] {
  const { create: words } = CREATE_WORDS[language];
  const lessons = drafts.list().map(
    ({ id, source, savedAt, isCopy }): AuthoredItem => ({
      kind: /^\s*reached:/m.test(source) ? 'challenge' : 'lesson',
      id,
      title: titleOf(source) || words.templates.lesson,
      detail:
        new Date(savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' }) + (isCopy ? ` · ${words.drafts.copy}` : ''),
      isSaved: drafts.isSaved(id),
      source,
      open: () => openDraft(id),
      remove: () => drafts.remove(id),
    }),
  );
  const lectures = workStore.list(LECTURE).map(([key, { title, parts }]): AuthoredItem => {
    const id = key.slice(LECTURE_PREFIX.length);
    return {
      kind: 'lecture',
      id,
      title: title || words.lecture.untitled,
      detail: words.lecture.count(parts.length) + (id.startsWith('copy-') ? ` · ${words.drafts.copy}` : ''),
      isSaved: workStore.isSaved(key),
      open: () => navigate({ screen: 'lecture', parameters: { id } }),
      remove: () => workStore.remove(LECTURE, key),
    };
  });
  return [...lessons, ...lectures];
}
