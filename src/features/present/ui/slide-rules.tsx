/** Lists the rules that a slide states, by their titles. */
import type { ReactNode } from 'react';
import { RuleMenu, rulesOfSlide } from '#ui/kit/rules.ts';

export function SlideRules({ slideText }: { readonly slideText: string }): ReactNode {
  return <RuleMenu rules={rulesOfSlide(slideText)} opensUp />;
}
