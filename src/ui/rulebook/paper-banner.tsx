/** Names the algorithm above the stage while the cluster runs the paper's. */

import type { ReactNode } from 'react';
import { useContext } from 'react';
import { Button } from '../controls/button.tsx';
import { features } from '../installed-features.ts';
import { openFeature } from '../screens/screen-list.ts';
import { useSetup, useText } from '../session-context.tsx';
import { SlideContext } from '../state/slide.ts';
import { openTab } from '../tabs.ts';
import styles from './rules-banner.module.css';

export function PaperBanner(): ReactNode {
  const { screen, rulebook } = useText();
  const { code, snapshots } = useSetup();
  const isSlide = useContext(SlideContext) !== undefined;
  const isChanged = code !== undefined;
  // A recording can come without its source.
  const hasRules = code?.recording === undefined || code.source !== undefined;
  const editor = features().all.find(({ opensFor }) => isChanged && opensFor === 'code');
  // On a slide, the name would read as the caption of another figure.
  if (isSlide && !isChanged) return null;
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
