/** The etcd view of the stage, and the etcd panel. */

import { useState } from 'react';
import { navigate } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { chooseView, useView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSetup } from '#ui/session-context.tsx';
import { ETCD_WORDS } from '../text/index.ts';
import styles from './etcd.module.css';
import { RealEtcd } from './real-etcd.tsx';
import { Workbench } from './workbench.tsx';

export { OnStage } from './client-way.tsx';
export { takeFiles } from './opened-log.ts';

const FIRST_RUN = 'etcd-put';

export function Panel() {
  const { etcd: words, realLog } = useWords(ETCD_WORDS);
  const session = useSession();
  const { etcd } = useSetup();
  return (
    <section className={styles.panel} aria-label={words.title}>
      {etcd ? (
        <ClusterTools />
      ) : (
        <>
          <p className={styles.hint}>{words.none}</p>
          <Button kind="strong" onClick={() => void session.openPreset(FIRST_RUN)}>
            {words.open}
          </Button>
        </>
      )}
      <Button onClick={() => navigate({ screen: 'etcd-files' })}>{realLog.open}</Button>
    </section>
  );
}

/** The etcd view of the stage. The chosen member is the view's target, so a link keeps it. */
export function View() {
  const session = useSession();
  const { target } = useView();
  return <Workbench member={target} onChoose={(member) => chooseView(session, { name: 'etcd', target: member })} />;
}

/** While the stage shows another view, the panel has the terminal and the store. */
function ClusterTools() {
  const { etcd: words } = useWords(ETCD_WORDS);
  const { name } = useView();
  const [member, setMember] = useState<number>();
  return (
    <>
      {name !== 'etcd' && (
        <div className={styles.docked}>
          <Workbench member={member} onChoose={setMember} />
        </div>
      )}
      <RealEtcd />
      <p className={styles.hint}>{words.leftOut}</p>
    </>
  );
}
