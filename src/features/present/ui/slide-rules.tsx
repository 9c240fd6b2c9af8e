/** Lists the rules that a text slide links to, by their titles. */
import type { ReactNode } from 'react';
import { Menu, MenuItem } from '#ui/controls/menu.tsx';
import { linkedRules, openRule } from '#ui/kit/rules.ts';
import { useSession, useText } from '#ui/session-context.tsx';

export function SlideRules({ slideText }: { readonly slideText: string }): ReactNode {
  const session = useSession();
  const text = useText();
  const rules = linkedRules(slideText);
  if (rules.length === 0) return null;
  const label = text.compare.whyNeeded;
  return (
    <Menu label={label} title={label} name="slide-rules" opensUp face={label}>
      {rules.map((rule) => (
        <MenuItem key={rule.id} title={rule[text.language].title} onClick={() => void openRule(session, text, rule, 'situation')} />
      ))}
    </Menu>
  );
}
