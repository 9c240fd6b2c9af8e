/** Over the stage, in every layout, while the cluster's rules are broken or changed on purpose. It cannot be dismissed: what is shown is not Raft. */

import { CHANGE_TITLES } from '#scenario';
import { brokenText } from '#view/rulebook';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useSetup, useText } from '../session-context.tsx';
import { openTab } from '../tabs.ts';
import styles from './rules-banner.module.css';

export function RulesBanner() {
  const text = useText();
  const { banner, changed } = text.rulebook;
  const { brokenRules, change } = useSetup();
  const [title, rules] =
    change === undefined ? [banner.title, brokenText(text, brokenRules)] : [changed.title, CHANGE_TITLES[change][text.language]];
  return (
    <section className={styles.banner} aria-label={title}>
      <Icon name="alert" />
      <p className={styles.words}>
        <strong>{title}</strong> {rules}
      </p>
      <Button kind="plain" className={styles.show} data-needs-page="" onClick={() => openTab('rules')}>
        {banner.show}
      </Button>
    </section>
  );
}
