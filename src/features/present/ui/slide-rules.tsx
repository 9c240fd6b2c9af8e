/** Lists the rules that a slide states, by their titles. */

import type { ReactNode } from 'react';
import { MenuItem } from '#ui/controls/menu.tsx';
import { useWords } from '#ui/feature-text.ts';
import { openRule, RuleMenu, rulesOfPart, rulesOfSlide } from '#ui/kit/rules.ts';
import type { DeckPart } from '#ui/kit/slides.ts';
import { useSession } from '#ui/session-context.tsx';
import { COURSE_WORDS } from '#view/text';

export function SlideRules({ slideText }: { readonly slideText: string }): ReactNode {
  return <RuleMenu rules={rulesOfSlide(slideText)} opensUp />;
}

/** The controls of a run leave no room for another menu, so its rules are items of More. */
export function RuleItems({ part }: { readonly part: DeckPart }): ReactNode {
  const session = useSession();
  const text = useWords(COURSE_WORDS);
  return rulesOfPart(part).map((rule) => (
    <MenuItem
      key={rule.id}
      title={text.course.ruleStory(rule[text.language].title)}
      onClick={() => void openRule(session, text, rule, 'situation')}
    />
  ));
}
