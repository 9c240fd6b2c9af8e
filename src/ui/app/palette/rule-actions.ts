/** Lets the palette find the rules of the catalogue. */

import { RULE_CATALOGUE } from '#scenario';
import type { Catalogue } from '#view/text';
import { openRule } from '../../compare/open-rule.ts';
import { allowsComparison, openedLesson } from '../../state/open-lesson.ts';
import type { ListedAction } from './all-actions.ts';

export function ruleActions(text: Catalogue): readonly ListedAction[] {
  const { compare: words, language } = text;
  if (!allowsComparison(openedLesson())) return [];
  return RULE_CATALOGUE.map((rule): ListedAction => {
    const { title, keywords, consequence } = rule[language];
    return {
      detail: consequence,
      action: {
        label: () => words.whyRule(title),
        keywords: () => `${keywords} ${rule.en.keywords}`,
        changesRun: true,
        worksWithoutRun: true,
        run: ({ session }) => openRule(session, text, rule),
      },
    };
  });
}
