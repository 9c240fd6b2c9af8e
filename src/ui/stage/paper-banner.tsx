/** Names the algorithm above the stage while the cluster runs the paper's. */

import type { ReactNode } from 'react';
import { openFeature } from '../actions/open-feature.ts';
import { Button } from '../controls/button.tsx';
import { features } from '../installed-features.ts';
import { useSetup, useText } from '../session-context.tsx';
import { openTab } from '../tabs.ts';
import styles from './rules-banner.module.css';

export function PaperBanner(): ReactNode {
  const { screen, rulebook } = useText();
  const { code, snapshots } = useSetup();

  const isChanged = code !== undefined;
  // A recording can come without its source.
  const hasRules = code?.recording === undefined || code.source !== undefined;
  const editor = features().all.find(({ opensFor }) => isChanged && opensFor === 'code');

  return (
    <section className={styles.banner} data-calm={isChanged ? undefined : ''} aria-label={screen.cluster.algorithm}>
      <p className={styles.words}>
        <strong>{isChanged ? screen.cluster.changedPaperName : screen.cluster[snapshots ? 'snapshotPaperName' : 'paperName']}</strong>
      </p>
      {hasRules && (
        <Button
          kind="plain"
          className={styles.show}
          data-needs-page=""
          data-low=""
          onClick={() => (editor === undefined ? openTab('rules') : openFeature(editor))}
        >
          {rulebook.banner.show}
        </Button>
      )}
    </section>
  );
}
