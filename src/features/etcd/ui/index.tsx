/** A whole etcd on every node: choose a member, type at it, and see what its store keeps. */
import { useState } from 'react';
import { type Frame, leaderOf } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { showInstead } from '#ui/instead.ts';
import { useFrame, useSession, useSetup } from '#ui/session-context.tsx';
import { ETCD_WORDS } from '../text/index.ts';
import styles from './etcd.module.css';
import { Founding } from './founding.tsx';
import { useOpenedLog } from './opened-log.ts';
import { RealEtcd } from './real-etcd.tsx';
import { OpenLog } from './real-log.tsx';
import { RealRun } from './real-run.tsx';
import { Store } from './store.tsx';
import { Terminal } from './terminal.tsx';
import { useEtcdHistory } from './use-etcd.ts';

export { OnStage } from './client-way.tsx';
export { takeFiles } from './opened-log.ts';

const FIRST_RUN = 'etcd-put';

useOpenedLog.subscribe(({ log }, before) => {
  if ((log === undefined) !== (before.log === undefined)) showInstead(log && RealRun);
});

export const View = Panel;

export function Panel() {
  const { etcd: words } = useWords(ETCD_WORDS);
  const session = useSession();
  const { etcd } = useSetup();
  return (
    <section className={styles.panel} aria-label={words.title}>
      {etcd ? (
        <Members />
      ) : (
        <>
          <p className={styles.hint}>{words.none}</p>
          <Button kind="strong" onClick={() => void session.openPreset(FIRST_RUN)}>
            {words.open}
          </Button>
        </>
      )}
      <OpenLog />
    </section>
  );
}

function Members() {
  const { etcd: words } = useWords(ETCD_WORDS);
  const frame = useFrame();
  const [wanted, setWanted] = useState<number>();
  const { told } = useEtcdHistory();
  const typedAt = told.findLast(({ frame: at, fact }) => fact?.type === 'JobStarted' && at <= frame.number)?.node;
  const chosen = memberOf(frame, wanted ?? typedAt);
  const leader = leaderOf(frame);
  if (chosen === undefined) return null;
  return (
    <>
      <fieldset className={styles.members}>
        <legend className="hidden-text">{words.members}</legend>
        {frame.nodes.map(({ id, health }) => (
          <label key={id} data-chosen={id === chosen.id} data-down={health !== 'up'} title={words.member(id, id === leader?.id)}>
            <input className="hidden-text" type="radio" name="member" checked={id === chosen.id} onChange={() => setWanted(id)} />n{id}
            {id === leader?.id && <span aria-hidden="true"> ♛</span>}
          </label>
        ))}
      </fieldset>
      <Terminal key={chosen.id} node={chosen} />
      <Store node={chosen} />
      <Founding />
      <RealEtcd />
      <p className={styles.hint}>{words.leftOut}</p>
    </>
  );
}

/** Who was chosen, or where something was typed last; at first one that runs. */
function memberOf({ nodes }: Frame, wanted: number | undefined) {
  return nodes.find(({ id }) => id === wanted) ?? nodes.find(({ health }) => health === 'up') ?? nodes[0];
}
