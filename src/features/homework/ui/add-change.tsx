/** Adds a question about a changed rule to the assignment: a built-in one, or the lecturer's own from its link. */

import { type ReactNode, useState } from 'react';
import { decodeLink, RULE_CHANGE_OUTCOMES, RULE_CHANGES, type RuleChangeOutcome, repairFragment } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useText } from '#ui/session-context.tsx';
import { HOMEWORK_LIMITS } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';
import { addItem } from './opening.ts';
import { notify } from './state.ts';

function addOwn(text: string, address: string, outcome: RuleChangeOutcome): void {
  const link = repairFragment(address.trim().replace(/^[^#]*/, ''));
  const decoded = decodeLink(link, () => undefined);
  if (decoded.ok && decoded.value.scenario.cluster.code?.source !== undefined) addItem({ type: 'change', text, outcome, link });
  else notify(({ change }) => change.badLink);
}

export function AddChange(): ReactNode {
  const { change: words } = useWords(HOMEWORK_WORDS).homework;
  const language = useText().language;
  const [id, setId] = useState(RULE_CHANGES[0]?.id);
  const [own, setOwn] = useState({ text: '', link: '', outcome: 'unsafe' as RuleChangeOutcome });
  const builtIn = RULE_CHANGES.find((change) => change.id === id);
  const add = (): void => {
    if (builtIn === undefined) addOwn(own.text.trim(), own.link, own.outcome);
    else
      addItem({
        type: 'change',
        text: builtIn.en[1],
        zh: builtIn.zh[1],
        outcome: builtIn.outcome,
        link: `?layout=lab&tab=own-raft&exercise=${id}`,
      });
  };
  return (
    <div className={styles.row}>
      <label className={`${styles.field} ${styles.grow}`}>
        {words.pick}
        <select value={id} onChange={({ target }) => setId(target.value)}>
          {RULE_CHANGES.map((change) => (
            <option key={change.id} value={change.id}>
              {change[language][0]}
            </option>
          ))}
          <option value="">{words.own}</option>
        </select>
      </label>
      {builtIn === undefined && (
        <>
          <label className={`${styles.field} ${styles.grow}`}>
            {words.description}
            <input
              value={own.text}
              maxLength={HOMEWORK_LIMITS.description}
              onChange={({ target }) => setOwn({ ...own, text: target.value })}
            />
          </label>
          <label className={`${styles.field} ${styles.grow}`}>
            {words.link}
            <input value={own.link} onChange={({ target }) => setOwn({ ...own, link: target.value })} />
          </label>
          <label className={`${styles.field} ${styles.grow}`}>
            {words.outcome}
            <select value={own.outcome} onChange={({ target }) => setOwn({ ...own, outcome: target.value as RuleChangeOutcome })}>
              {RULE_CHANGE_OUTCOMES.map((outcome) => (
                <option key={outcome} value={outcome}>
                  {words.outcomes[outcome]}
                </option>
              ))}
            </select>
          </label>
        </>
      )}
      <Button disabled={builtIn === undefined && own.text.trim() === ''} onClick={add}>
        {words.add}
      </Button>
    </div>
  );
}
