/** The due date of an assignment as a phrase. */
import type { Language } from '#view/text';
import type { Assignment } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';

/** Empty without a due date. The date is the same in every time zone. */
export function dueText(language: Language, { due }: Assignment): string {
  if (due === undefined) return '';
  return HOMEWORK_WORDS[language].homework.due(new Date(due).toLocaleDateString(language, { dateStyle: 'long', timeZone: 'UTC' }));
}
