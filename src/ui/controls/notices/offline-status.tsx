/** The state of the offline copy in words: a line for Help, and the notices of the stage. */
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { lookForUpdate, type OfflineStatus, offlineStore, storeOfflineCopyNow, type UpdateSearch } from '#session';
import { useText } from '../../session-context.tsx';
import { Button } from '../button.tsx';
import { Icon } from '../icon.tsx';
import { ReloadButton } from '../loading/not-loaded.tsx';
import styles from './notice-bar.module.css';

export function OfflineLine() {
  const status = useStore(offlineStore, (state) => state.status);
  // The line says that the copy is being saved.
  useEffect(storeOfflineCopyNow, []);
  if (status === undefined) return null;
  return (
    <p className={styles.offline} aria-live="polite" data-offline={status.type}>
      <StatusText status={status} />
    </p>
  );
}

export function FailureBar({ status }: { readonly status: OfflineStatus }) {
  return (
    <Bar closeLabel={useText().screen.dismiss}>
      <p>
        <StatusText status={status} />
      </p>
    </Bar>
  );
}

export function UpdateBar({ onLoad }: { readonly onLoad: () => void }) {
  const { offline } = useText();
  return (
    <Bar closeLabel={offline.later}>
      <p>
        <strong>{offline.updateReady}</strong> {offline.updateWayOn}
      </p>
      <Button onClick={onLoad}>{offline.loadUpdate}</Button>
    </Bar>
  );
}

export function UpdateSearchLine(): ReactNode {
  const { offline, screen } = useText();
  const loadUpdate = useStore(offlineStore, (state) => state.loadUpdate);
  const [search, setSearch] = useState<UpdateSearch | 'looking'>('looking');
  useEffect(() => {
    if (search === 'looking') void lookForUpdate().then(setSearch);
  }, [search]);
  const state = loadUpdate === undefined ? search : 'found';
  return (
    <span className={styles.update}>
      {state === 'found' ? offline.updateReady : offline.search[state]}
      {loadUpdate !== undefined && <Button onClick={loadUpdate}>{offline.loadUpdate}</Button>}
      {(state === 'failed' || state === 'none') && <Button onClick={() => setSearch('looking')}>{screen.notLoaded.again}</Button>}
      {state === 'uncached' && <ReloadButton />}
    </span>
  );
}

function StatusText({ status }: { readonly status: OfflineStatus }) {
  const { offline } = useText();
  const sentences = (): readonly [string, string?] => {
    switch (status.type) {
      case 'saving':
      case 'ready':
        return [offline[status.type]];
      case 'insecure':
      case 'refused':
        return [offline.notReady, offline.causes[status.type]];
      case 'failed': {
        const { problem, hasOlderCopy } = status;
        const cause = problem.cause === 'host' ? offline.hostCause(problem.file) : offline.causes[problem.cause];
        return [hasOlderCopy ? offline.olderOnly : offline.notReady, cause];
      }
    }
  };
  const [state, cause] = sentences();
  return (
    <>
      <strong>{state}</strong> {cause}
    </>
  );
}

function Bar({ closeLabel, children }: { readonly closeLabel: string; readonly children: ReactNode }) {
  const [isClosed, setClosed] = useState(false);
  if (isClosed) return null;
  return (
    <div className={styles.bar} role="status">
      <div className={styles.words}>{children}</div>
      <Button kind="icon" label={closeLabel} onClick={() => setClosed(true)}>
        <Icon name="close" size={16} />
      </Button>
    </div>
  );
}
