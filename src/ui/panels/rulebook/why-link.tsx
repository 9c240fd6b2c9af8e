import type { ReactNode } from 'react';
import { ruleWithSwitch } from '#scenario';
import { openRule } from '../../compare/open-rule.ts';
import { TextButton } from '../../controls/button.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { useAllowsComparison } from '../../state/open-lesson.ts';
import { closeSidePanel } from '../../tabs.ts';

/** Opens the pair of the rule that a broken form or a prepared change switches off, if the catalogue has one. */
export function WhyLink({ name }: { readonly name: string }): ReactNode {
  const session = useSession();
  const text = useText();
  const rule = ruleWithSwitch(name);
  if (!useAllowsComparison() || rule === undefined) return null;
  const open = (): void => {
    closeSidePanel();
    void openRule(session, text, rule);
  };
  return (
    <>
      {' '}
      <TextButton onClick={open}>{text.compare.whyNeeded}</TextButton>
    </>
  );
}
