/** Offers the stories of the rules that a text slide illustrates, without taking room from its text. */
import type { ReactNode } from 'react';
import { type CatalogueRule, RULE_CATALOGUE } from '#scenario';
import { Menu, MenuItem } from '#ui/controls/menu.tsx';
import { openRule, takePictures } from '#ui/kit/rules.ts';
import { useSession, useText } from '#ui/session-context.tsx';

/** Copies of the built-in lectures hold the same pictures, so they offer the rules too. */
const RULES_BY_PICTURE: Readonly<Partial<Record<string, readonly CatalogueRule['id'][]>>> = {
  majority: ['majority', 'odd-size'],
  roles: ['step-down', 'lower-term'],
  election: ['one-vote', 'majority-suffices', 'heartbeat-timer'],
  timeouts: ['random-timeouts'],
  replication: ['commit-majority'],
  'consistency-check': ['consistency-check'],
  repair: ['append-only', 'conflicts-only'],
  restriction: ['election-restriction', 'last-term'],
  'commit-rule': ['own-term-commit'],
  'saved-vote': ['saved-term', 'saved-vote'],
  fsync: ['fsync'],
  snapshot: ['snapshot-suffix'],
  'joint-consensus': ['joint-consensus', 'join-as-learner'],
  'no-response': ['serial-numbers'],
  'read-index': ['read-index', 'commit-before-read'],
};

export function SlideRules({ slideText }: { readonly slideText: string }): ReactNode {
  const session = useSession();
  const text = useText();
  const ids = takePictures(slideText).pictures.flatMap(({ name }) => RULES_BY_PICTURE[name] ?? []);
  if (ids.length === 0) return null;
  const label = text.compare.whyNeeded;
  return (
    <Menu label={label} title={label} name="slide-rules" opensUp face={label}>
      {RULE_CATALOGUE.filter(({ id }) => ids.includes(id)).map((rule) => (
        <MenuItem key={rule.id} title={rule[text.language].title} onClick={() => void openRule(session, text, rule, 'situation')} />
      ))}
    </Menu>
  );
}
