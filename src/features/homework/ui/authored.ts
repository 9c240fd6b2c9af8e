/** The lecturer's assignments, for the list in Teach. */
import { navigate } from '#page/route.ts';
import type { AuthoredItem } from '#ui/feature.ts';
import type { Language } from '#view/text';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { homework, isCopyId } from './stored-homework.ts';

export function authoredAssignments(language: Language): readonly AuthoredItem[] {
  const { homework: words } = HOMEWORK_WORDS[language];
  return homework.drafts().map(([id, { title, items }]) => ({
    kind: 'assignment',
    id,
    title: title || words.untitled,
    detail: words.compose.itemCount(items.length) + (isCopyId(id) ? ` · ${words.copy}` : ''),
    isSaved: homework.isDraftSaved(id),
    open: () => navigate({ screen: 'assignment', parameters: { id } }),
    remove: () => homework.removeDraft(id),
  }));
}
