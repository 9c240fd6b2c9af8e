/** The author's lessons and challenges, for the list in Teach. */
import type { AuthoredItem } from '#ui/feature.ts';
import type { Language } from '#view/text';
import { CREATE_WORDS } from '../text/index.ts';
import { drafts, openDraft } from './open-draft.ts';

/** Reads the title without the parser, because a draft may have errors. */
export function titleOf(source: string): string {
  const [, title = ''] = /^\s*title: *(.*)/im.exec(source) ?? /^\s*scenario: *(.*)/im.exec(source) ?? [];
  return title.replace(/^"(.*)"$/, '$1').replaceAll('\\"', '"');
}

export function authoredWork(language: Language): readonly AuthoredItem[] {
  const { create: words } = CREATE_WORDS[language];
  return drafts.list().map(({ id, source, savedAt, isCopy }) => ({
    kind: /^\s*reached:/m.test(source) ? 'challenge' : 'lesson',
    id,
    title: titleOf(source) || words.templates.lesson,
    detail:
      new Date(savedAt).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' }) + (isCopy ? ` · ${words.drafts.copy}` : ''),
    isSaved: drafts.isSaved(id),
    source,
    open: () => openDraft(id),
    remove: () => drafts.remove(id),
  }));
}
