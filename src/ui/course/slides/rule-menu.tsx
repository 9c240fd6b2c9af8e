/** A menu of rules, each of which opens its story over the screen. */
import type { ReactNode } from 'react';
import type { CatalogueRule } from '#scenario';
import { openRule } from '../../compare/open-rule.ts';
import { Menu, MenuItem } from '../../controls/menu.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { rulesOfPart } from '../content/stated-rules.ts';
import type { DeckPlace } from './deck.ts';

interface RuleMenuProps {
  readonly rules: readonly CatalogueRule[];
  readonly opensUp?: boolean;
}

export function RuleMenu({ rules, opensUp = false }: RuleMenuProps): ReactNode {
  const session = useSession();
  const text = useText();
  if (rules.length === 0) return null;
  const label = text.compare.whyNeeded;
  return (
    <Menu label={label} title={label} name="slide-rules" opensUp={opensUp} face={label}>
      {rules.map((rule) => (
        <MenuItem key={rule.id} title={rule[text.language].title} onClick={() => void openRule(session, text, rule, 'situation')} />
      ))}
    </Menu>
  );
}

/** Offers the rules that a part of a lecture states. */
export function PartRules({ deck, position }: Pick<DeckPlace, 'deck' | 'position'>): ReactNode {
  const part = deck.parts[position];
  return part && <RuleMenu rules={rulesOfPart(part)} />;
}
