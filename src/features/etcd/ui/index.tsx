/** The etcd view, and the way to it from a run without etcd. */

import { type ReactNode, useEffect } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSetup } from '#ui/session-context.tsx';
import { closeSidePanel } from '#ui/tabs.ts';
import { ETCD_WORDS } from '../text/index.ts';
import styles from './etcd.module.css';

export { OnStage } from './client-way.tsx';
export { takeFiles } from './opened-log.ts';
export { Workbench as View } from './workbench.tsx';

export function Panel(): ReactNode {
  const { etcd: words } = useWords(ETCD_WORDS);
  const session = useSession();
  const { etcd } = useSetup();
  useEffect(() => {
    if (etcd) closeSidePanel();
  }, [etcd]);
  return (
    <section className={styles.panel} aria-label={words.title}>
      <p className={styles.hint}>{words.none}</p>
      <Button kind="strong" onClick={() => void session.openPreset('etcd-put')}>
        {words.open}
      </Button>
    </section>
  );
}
